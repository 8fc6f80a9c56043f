package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.gossip.Lagged;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.example.PriceBoard.Price;
import io.barrel.p2p.spring.boot.messaging.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;

/** Does what docs/guide/10-broadcasts.md and members.md say, with the text of the pages themselves. */
@ExtendWith(OutputCaptureExtension.class)
class BroadcastsPageTests {

    @Test
    void beansAreThoseThatAreCompiledHere() throws IOException {
        assertThat(Page.of("guide/10-broadcasts.md").blocks("java")).containsExactly(Page.source("PriceBoard"));
        assertThat(Page.of("how-to/members.md").blocks("java"))
                .containsExactly(Page.source("MemberLogger"), Page.source("NeighbourLogger"));
    }

    @Test
    @Tag("long")
    void priceSetOnOneNodeIsOnAllAndALeaveIsReported(@TempDir Path directory, CapturedOutput output) {
        try (NodeApplication one = run(directory.resolve("one"))) {
            PriceBoard board = one.context.getBean(PriceBoard.class);
            String leaver;
            try (NodeApplication other = run(directory.resolve("other"), "barrel.p2p.contact-nodes=" + one.contact())) {
                leaver = other.name().value();
                await().atMost(AWAIT_TIMEOUT).until(() -> one.sees(other) && other.sees(one));
                Price price = new Price("tea", 250);

                assertThat(other.context.getBean(PriceBoard.class).change(price))
                        .succeedsWithin(AWAIT_TIMEOUT);

                for (NodeApplication node : List.of(one, other)) {
                    await().atMost(AWAIT_TIMEOUT)
                            .untilAsserted(() -> assertThat(node.context
                                            .getBean(PriceBoard.class)
                                            .prices())
                                    .isEqualTo(Map.of("tea", price)));
                }
                List<String> lines = List.of(leaver + " is up, ", leaver + " became a neighbour");
                await().atMost(AWAIT_TIMEOUT)
                        .untilAsserted(() -> assertThat(output).contains(lines));
            }
            String peerDown = leaver + " stopped being a neighbour: GRACEFUL";
            await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> assertThat(output).contains(leaver + " left", peerDown));

            board.on(new Lagged("prices", 1));
            assertThat(board.prices()).isEmpty();
        }
    }

    @Test
    void eventOfATransactionIsBroadcastAfterItsCommitOnly(@TempDir Path data) {
        List<Class<?>> beans = List.of(PriceBoard.class, PriceChangeRelay.class, Transactions.class);
        try (NodeApplication application = NodeApplication.start(WebApplicationType.NONE, beans, data)) {
            PriceBoard board = application.context.getBean(PriceBoard.class);
            TransactionTemplate transaction = new TransactionTemplate(application.context.getBean(Ledger.class));

            transaction.executeWithoutResult(status -> {
                application.context.publishEvent(new PriceChangeRelay.PriceChanged("gin", 900));
                status.setRollbackOnly();
            });
            transaction.executeWithoutResult(
                    status -> application.context.publishEvent(new PriceChangeRelay.PriceChanged("tea", 250)));

            await().atMost(AWAIT_TIMEOUT).until(() -> !board.prices().isEmpty());
            assertThat(board.prices()).isEqualTo(Map.of("tea", new Price("tea", 250)));
        }
    }

    @EnableTransactionManagement
    @Import(Ledger.class)
    static class Transactions {}

    private static NodeApplication run(Path data, String... properties) {
        List<Class<?>> beans = List.of(PriceBoard.class, MemberLogger.class, NeighbourLogger.class);
        return NodeApplication.start(WebApplicationType.SERVLET, beans, data, properties);
    }
}
