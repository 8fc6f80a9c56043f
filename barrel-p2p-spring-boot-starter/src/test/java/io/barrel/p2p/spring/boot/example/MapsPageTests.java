package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;

/** Does what docs/guide/08-maps.md and live-properties.md say, with the classes that they show. */
@Tag("long")
class MapsPageTests {

    @Test
    void typesAreThoseThatAreCompiledHere() throws IOException {
        assertThat(Page.of("guide/08-maps.md").blocks("java")).containsExactly(Page.source("FeatureFlags"));
        assertThat(Page.of("how-to/live-properties.md").blocks("java")).containsExactly(Page.source("Limits"));
    }

    @Test
    void flagThatIsTurnedOnOneNodeIsOnAtTheOther(@TempDir Path directory) {
        try (NodeApplication one = run(directory.resolve("one"));
                NodeApplication other = run(directory.resolve("other"), "barrel.p2p.contact-nodes=" + one.contact())) {
            FeatureFlags there = other.context.getBean(FeatureFlags.class);
            assertThat(there.isOn("beta")).isFalse();
            assertThat(one.context
                            .getBean(FeatureFlags.class)
                            .turn("beta", true)
                            .toCompletableFuture())
                    .succeedsWithin(AWAIT_TIMEOUT);
            await().atMost(AWAIT_TIMEOUT).until(() -> there.isOn("beta"));
        }
    }

    @Test
    void commandsTurnAFlagOnAndRemoveIt(@TempDir Path directory) throws IOException, InterruptedException {
        List<String> commands = Page.of("how-to/live-properties.md").commands();
        try (NodeApplication node = NodeApplication.start(
                WebApplicationType.SERVLET,
                List.of(FeatureFlags.class),
                directory.resolve("data"),
                "management.endpoint.p2p.access=unrestricted")) {
            FeatureFlags flags = node.context.getBean(FeatureFlags.class);
            Shell shell = new Shell(directory).host("localhost", node);
            assertThat(shell.run(commands.get(0))).contains("written");
            assertThat(flags.isOn("beta")).isTrue();
            assertThat(shell.run(commands.get(1))).contains("removed");
            assertThat(flags.isOn("beta")).isFalse();
        }
    }

    @Test
    void propertyThatIsWrittenOnOneNodeIsBoundOnTheOther(@TempDir Path directory) {
        try (NodeApplication one = run(directory.resolve("one"));
                NodeApplication other = run(
                        directory.resolve("other"),
                        "barrel.p2p.contact-nodes=" + one.contact(),
                        "barrel.p2p.map.properties=shop")) {
            ReplicatedMap<String, String> properties =
                    one.context.getBean(P2pMaps.class).map("properties", String.class, String.class);
            Limits there = other.context.getBean(Limits.class);
            properties.put("other.limits", "1");
            properties.put("shop.limits.per-order", "20");
            await().atMost(AWAIT_TIMEOUT).until(() -> there.getPerOrder() == 20);
            properties.put("shop.limits.per-order", "many");
            properties.put("shop.limits.per-order", "30");
            await().atMost(AWAIT_TIMEOUT).until(() -> there.getPerOrder() == 30);
            assertThat(other.context.getEnvironment().getProperty("other.limits"))
                    .isNull();
            assertThat(one.context.getBean(Limits.class).getPerOrder()).isEqualTo(10);
        }
    }

    private static NodeApplication run(Path data, String... properties) {
        return NodeApplication.start(
                WebApplicationType.NONE,
                List.of(FeatureFlags.class, Limits.class, NodeApplication.AllAutoConfigurations.class),
                data,
                properties);
    }
}
