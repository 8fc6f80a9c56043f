package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.NodeApplication;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Applications in one cluster that each have an election called "cleanup". */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
@Tag("extended")
class NameConflictTests {

    private static final String CONFLICT = """
            {"application":"%s","conflicts":[{"kind":"election","name":"cleanup","application":"%s"}]}""";

    @TempDir
    Path base;

    @Test
    void bothApplicationsWithoutAScopeReportItAndOneWithAScopeLeadsItsOwn(CapturedOutput output) {
        try (NodeApplication orders = start("orders");
                NodeApplication billing = start("billing", "barrel.p2p.contact-nodes=" + orders.contact());
                NodeApplication mail =
                        start("mail", "barrel.p2p.contact-nodes=" + orders.contact(), "barrel.p2p.scope=application")) {
            // Not before: while an application starts, it resets the logging of all.
            Stream.of(orders, billing, mail)
                    .forEach(application -> application.node().leaders().campaign("cleanup"));

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(orders.json("/p2p/scope")).hasToString(CONFLICT.formatted("orders", "billing"));
                assertThat(billing.json("/p2p").path("scope")).hasToString(CONFLICT.formatted("billing", "orders"));
                assertThat(mail.node().leaders().isLeader("cleanup")).isTrue();
                assertThat(orders.node().leaders().leader("cleanup"))
                        .hasValueSatisfying(leader -> assertThat(leader.node()).isIn(orders.name(), billing.name()));
            });

            assertThat(mail.json("/p2p/scope")).hasToString("""
                    {"application":"mail","name":"mail","conflicts":[]}""");
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(output.getAll())
                            .containsOnlyOnce(
                                    "name_conflict:cleanup: The application billing uses this name too (election)")
                            .containsOnlyOnce(
                                    "name_conflict:cleanup: The application orders uses this name too (election)")
                            .contains("barrel.p2p.scope=application")
                            .doesNotContain("The application mail"));
            assertThat(mail.node().nameConflicts()).isEmpty();
        }
    }

    private NodeApplication start(String application, String... properties) {
        String[] all = Arrays.copyOf(properties, properties.length + 1);
        all[properties.length] = "spring.application.name=" + application;
        return NodeApplication.start(base.resolve(application), all);
    }
}
