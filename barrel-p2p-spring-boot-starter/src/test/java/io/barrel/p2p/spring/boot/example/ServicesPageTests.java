package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.example.Pricing.Price;
import io.barrel.p2p.spring.boot.service.P2pClients;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;

/** Does what docs/guide/11-services.md says, with the text of the page itself. */
@Tag("long")
class ServicesPageTests {

    private static final String PAGE = "guide/11-services.md";

    @Test
    void typesAreThoseThatAreCompiledHere() throws IOException {
        assertThat(Page.of(PAGE).blocks("java"))
                .satisfiesExactly(
                        block -> assertThat(Page.source("Pricing")).endsWith(block),
                        block -> assertThat(Page.source("PriceList")).endsWith(block),
                        block -> assertThat(Page.source("PriceCalculator")).endsWith(block));
    }

    @Test
    void calculatorOfOneNodeAsksThePriceListOfTheOther(@TempDir Path directory) {
        try (NodeApplication other = run(List.of(PriceList.class), directory.resolve("other"));
                NodeApplication one = run(
                        List.of(PriceCalculator.class),
                        directory.resolve("one"),
                        "barrel.p2p.contact-nodes=" + other.contact())) {
            ServiceRegistry services = one.context.getBean(ServiceRegistry.class);
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> services.whereis("pricing").isPresent());
            PriceCalculator calculator = one.context.getBean(PriceCalculator.class);

            assertThat(calculator.cents("tea")).isEqualTo(250);
            one.context
                    .getBean(P2pClients.class)
                    .client(Pricing.class, "pricing")
                    .change(new Price("tea", 300));
            assertThat(calculator.cents(List.of("tea", "tea")))
                    .succeedsWithin(AWAIT_TIMEOUT)
                    .isEqualTo(600);
            assertThatExceptionOfType(MessagingException.class)
                    .isThrownBy(() -> calculator.cents("gin"))
                    .withMessageContaining("IllegalArgumentException: no price of gin");
        }
    }

    @Test
    void wireIsAsTheProtocolShowsIt(@TempDir Path directory) throws IOException {
        List<String> shown = Page.of("contributing/protocol.md").blocks("json").stream()
                .filter(block -> block.startsWith("{\"method\""))
                .flatMap(String::lines)
                .toList();
        try (NodeApplication one = run(List.of(PriceList.class), directory.resolve("one"))) {
            ServiceRegistry services = one.context.getBean(ServiceRegistry.class);
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> services.whereis("pricing").isPresent());

            assertThat(services.call("pricing", ByteBuffer.wrap(shown.get(0).getBytes(UTF_8)), AWAIT_TIMEOUT)
                            .thenApply(reply -> UTF_8.decode(reply).toString()))
                    .succeedsWithin(AWAIT_TIMEOUT)
                    .isEqualTo(shown.get(1));
        }
    }

    private static NodeApplication run(List<Class<?>> beans, Path data, String... properties) {
        return NodeApplication.start(WebApplicationType.NONE, beans, data, properties);
    }
}
