package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.example.Trials.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;

/** Does what docs/guide/06-reminders.md says, with the class that it shows. */
class RemindersPageTests {

    @Test
    void typeIsTheOneThatIsCompiledHere() throws IOException {
        assertThat(Page.source("Trials"))
                .endsWith(Page.of("guide/06-reminders.md").blocks("java").get(0));
    }

    @Test
    @Tag("long")
    void reminderFiresAfterARestart(@TempDir Path directory) {
        try (NodeApplication first = run(directory)) {
            assertThat(first.context
                            .getBean(Trials.class)
                            .begin("42", new Trial("ada@example.org", "pro"), Duration.ofSeconds(1))
                            .toCompletableFuture())
                    .succeedsWithin(LONG_AWAIT_TIMEOUT);
        }
        // The first node has run nothing, for it ended while it waited for others. This one does not wait.
        try (NodeApplication second = run(directory, "barrel.p2p.claim.arrival-timeout=0s")) {
            List<String> mails = second.context.getBean(SentMails.class).mails;
            await().atMost(LONG_AWAIT_TIMEOUT).until(() -> !mails.isEmpty());
            assertThat(mails).containsExactly("To ada@example.org: Your trial of pro has ended");
        }
    }

    private static NodeApplication run(Path data, String... properties) {
        return NodeApplication.start(WebApplicationType.NONE, List.of(Trials.class, SentMails.class), data, properties);
    }

    static class SentMails implements Mailer {

        final List<String> mails = new CopyOnWriteArrayList<>();

        @Override
        public void send(String address, String text) {
            mails.add("To " + address + ": " + text);
        }
    }
}
