package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;

/** Runs the class and the requests that README.md shows on two nodes. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
class ReadmeTests {

    @Test
    void showsTheClassThatRunsHereAndTheInstallCommandOfGettingStarted() throws IOException {
        Page readme = Page.of("../README.md");

        assertThat(readme.blocks("java")).containsExactly(Page.source("Sale"));
        assertThat(readme.commands())
                .contains(Page.of("guide/02-getting-started.md").commands().get(0));
    }

    /** Getting started is built and run, and its jar is measured. */
    @Test
    void gettingStartedHasTheSameDependencyInItsVariantForProduction() throws IOException {
        Page readme = Page.of("../README.md");
        String variant = "barrel-p2p-spring-boot-starter-netty-quic";

        assertThat(Page.of("guide/02-getting-started.md").blocks("xml").get(0))
                .containsIgnoringWhitespaces(
                        readme.blocks("xml").get(0).replace("barrel-p2p-spring-boot-starter", variant));
        assertThat(readme.prose()).contains(variant);
    }

    @Test
    void oneRunOfTheJobEvictsAndBroadcastsOnBothNodes(@TempDir Path directory, CapturedOutput output) {
        try (NodeApplication one = start(directory.resolve("one"), "");
                NodeApplication other = start(directory.resolve("other"), one.contact())) {
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(output).contains("Connected to " + one.name(), "Connected to " + other.name()));
            List<Cache> caches = List.of(prices(one), prices(other));
            caches.forEach(cache -> cache.get("tea", () -> 250));
            assertThat(caches).allMatch(cache -> cache.get("tea") != null);
            Schedules schedules = other.context.getBean(Schedules.class);
            await().atMost(AWAIT_TIMEOUT).until(() -> !schedules.jobs().isEmpty());

            assertThat(schedules.runNow("start-sale")).succeedsWithin(AWAIT_TIMEOUT);

            await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
                assertThat(caches).allMatch(cache -> cache.get("tea") == null);
                assertThat(output.getOut().lines())
                        .filteredOn(line -> line.endsWith("News: The sale has started"))
                        .hasSize(2);
            });
        }
    }

    @Test
    void endpointAnswersTheRequestsAndTheBeanSeesThePeerGo(@TempDir Path directory, CapturedOutput output)
            throws IOException {
        List<String> commands = Page.of("../README.md").commands().stream()
                .filter(command -> command.startsWith("curl "))
                .toList();
        assertThat(commands).hasSize(3);
        try (NodeApplication one = NodeApplication.start(
                WebApplicationType.SERVLET,
                List.of(Sale.class),
                directory.resolve("one"),
                "spring.application.name=shop",
                "management.endpoints.web.exposure.include=health,p2p",
                "management.endpoint.p2p.access=unrestricted")) {
            Shell shell = new Shell(directory).host("localhost", one);
            String otherName;
            try (NodeApplication other = start(directory.resolve("other"), one.contact())) {
                otherName = other.name().value();
                await().atMost(AWAIT_TIMEOUT).until(() -> one.sees(other));

                assertThat(shell.run(commands.get(0))).contains("active", otherName, "passive");
                assertThat(shell.run(commands.get(1))).contains("attempts", "failures", "handshakeMillis");
                String before = fingerprint(one);
                assertThat(shell.run(commands.get(2))).contains(fingerprint(one));
                assertThat(fingerprint(one)).isNotEqualTo(before);
            }
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(output).contains("Disconnected from " + otherName + ": GRACEFUL"));
        }
    }

    private static String fingerprint(NodeApplication node) {
        return node.json("/p2p/auth").at("/identity/fingerprint").asString();
    }

    private static Cache prices(NodeApplication node) {
        return Objects.requireNonNull(node.context.getBean(CacheManager.class).getCache("prices"));
    }

    private static NodeApplication start(Path data, String contact) {
        return NodeApplication.start(
                WebApplicationType.NONE,
                List.of(Sale.class, Caching.class),
                data,
                "spring.application.name=shop",
                "barrel.p2p.contact-nodes=" + contact);
    }

    @EnableCaching
    static class Caching {}
}
