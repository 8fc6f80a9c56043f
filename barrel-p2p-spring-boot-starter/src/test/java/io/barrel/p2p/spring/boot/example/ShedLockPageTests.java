package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.NodeApplication;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;

/** Does what docs/how-to/shedlock.md says, with the text of the page itself. */
@ExtendWith(OutputCaptureExtension.class)
class ShedLockPageTests {

    private static final String SENT = "Sending the digest";

    @Test
    void taskIsTheOneThatIsCompiledHere() throws IOException {
        assertThat(Page.source("Digest"))
                .endsWith(Page.of("how-to/shedlock.md").blocks("java").get(0));
    }

    @Test
    @Tag("long")
    @Tag("extended")
    void taskRunsWithoutATableAlsoAfterItsFirstNodeHasStopped(@TempDir Path directory, CapturedOutput output) {
        try (NodeApplication other = start(directory.resolve("other"), "digest.cron=-")) {
            Digest task = other.context.getBean(Digest.class);
            try (NodeApplication running = start(
                    directory.resolve("running"),
                    "digest.cron=* * * * * *",
                    "barrel.p2p.contact-nodes=" + other.contact())) {
                await().atMost(AWAIT_TIMEOUT).until(() -> sent(output) > 1);
                await().atMost(AWAIT_TIMEOUT)
                        .untilAsserted(() -> assertThat(other.node().leaders().leader("shedlock:digest"))
                                .hasValueSatisfying(
                                        leader -> assertThat(leader.node()).isEqualTo(running.name())));
            }
            int before = sent(output);

            await().atMost(AWAIT_TIMEOUT).until(() -> {
                task.send();
                return sent(output) > before;
            });
        }
    }

    @Test
    @Tag("long")
    void endpointShowsAndFreesALock(@TempDir Path directory) {
        try (NodeApplication node = NodeApplication.start(
                directory, "management.endpoint.p2p.access=unrestricted", "barrel.p2p.claim.arrival-timeout=0s")) {
            LockProvider provider = node.context.getBean(LockProvider.class);
            Duration day = Duration.ofDays(1);
            provider.lock(new LockConfiguration(Instant.now(), "digest", day, day))
                    .orElseThrow()
                    .unlock();
            JsonNode held = node.json("/p2p/locks").path("locks").path(0);
            assertThat(held.path("lock").asString()).isEqualTo("digest");
            assertThat(held.path("holder").asString()).isEqualTo(node.name().value());
            assertThat(held.path("released").asBoolean()).isTrue();

            assertThat(node.send("DELETE", "/p2p/locks/digest", null).statusCode())
                    .isEqualTo(204);

            assertThat(node.send("DELETE", "/p2p/locks/digest", null).body()).contains("unknown_lock");
            assertThat(node.json("/p2p/locks").path("total").asInt()).isZero();
        }
    }

    private static int sent(CapturedOutput output) {
        return StringUtils.countOccurrencesOf(output.toString(), SENT);
    }

    private static NodeApplication start(Path data, String... properties) {
        return NodeApplication.start(WebApplicationType.NONE, List.of(Scheduling.class), data, properties);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @EnableSchedulerLock(defaultLockAtMostFor = "10m")
    @Import(Digest.class)
    static class Scheduling {}
}
