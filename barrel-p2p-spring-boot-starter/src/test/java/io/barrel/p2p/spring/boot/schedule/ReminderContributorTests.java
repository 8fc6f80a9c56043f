package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator can do with the reminders of a real node. */
class ReminderContributorTests {

    private static HttpResponse<String> post(NodeApplication node, String topic, String reminder, String change) {
        String json = "{\"reminder\": \"" + reminder + "\", \"change\": \"" + change + "\"}";
        return node.send("POST", "/p2p/reminders/" + topic, json);
    }

    @Test
    void operatorCancelsExistingOnesAndIsShownWhatIsWrongWithOthers(@TempDir Path data) {
        try (NodeApplication node = NodeApplication.start(data, "management.endpoint.p2p.access=unrestricted")) {
            Reminders reminders = node.node().reminders();
            assertThat(reminders
                            .schedule("trial-ends", "a", Reminder.in(Duration.ofDays(1)))
                            .toCompletableFuture())
                    .succeedsWithin(AWAIT_TIMEOUT);

            assertThat(post(node, "trial-ends", "a", "now").statusCode()).isEqualTo(200);
            assertThat(post(node, "trial-ends", "a", "cancel").body()).contains("cancelled");
            assertThat(reminders.find("trial-ends", "a")).isEmpty();
            assertThat(post(node, "trial-ends", "a", "cancel").statusCode()).isEqualTo(404);
            assertThat(post(node, "trial-ends", "a", "later").statusCode()).isEqualTo(400);

            HttpResponse<String> refused = post(node, "trial-ends", "a".repeat(251), "cancel");
            assertThat(refused.statusCode()).isEqualTo(400);
            assertThat(refused.body()).contains("malformed_input").contains("250");
        }
    }

    @Test
    void attemptsAreShownAndRetryingOnesAreListed(@TempDir Path data) {
        try (NodeApplication node = NodeApplication.start(data, "management.endpoint.p2p.access=unrestricted")) {
            Reminders reminders = node.node().reminders();
            HandlerOptions slowly = HandlerOptions.builder()
                    .backoff(RetryBackoff.builder()
                            .delay(RetryBackoff.DEFAULT_MAX_DELAY)
                            .build())
                    .build();
            reminders.handle("hooks", slowly, occurrence -> {
                throw new IllegalStateException("503");
            });
            reminders.schedule("hooks", "given-up", Reminder.in(Duration.ZERO).attempts(1));
            reminders.schedule("hooks", "retried", Reminder.in(Duration.ZERO).attempts(2));
            reminders.schedule("hooks", "waiting", Reminder.in(Duration.ofDays(1)));

            await().untilAsserted(() -> {
                assertThat(attempts(node, "failed")).containsExactly("given-up 1");
                assertThat(attempts(node, "retrying")).containsExactly("retried 1");
            });
        }
    }

    private static Stream<String> attempts(NodeApplication node, String state) {
        return node.json("/p2p/reminders/hooks?state=" + state)
                .path("reminders")
                .valueStream()
                .map(one -> one.path("reminder").asString() + " "
                        + one.path("attempts").asInt());
    }

    @Test
    @Tag("long")
    void failedOnesThatMatchAreFiredOrCancelledAtOnce(@TempDir Path data) {
        try (NodeApplication node = NodeApplication.start(data, "management.endpoint.p2p.access=unrestricted")) {
            Reminders reminders = node.node().reminders();
            AtomicBoolean repaired = new AtomicBoolean();
            List<String> sent = new CopyOnWriteArrayList<>();
            reminders.handle("hooks", occurrence -> {
                if (!repaired.get()) {
                    throw new IllegalStateException("503");
                }
                sent.add(occurrence.job());
            });
            Stream.concat(IntStream.range(0, 417).mapToObj(i -> "gone:" + i), Stream.of("acme:1", "acme:2"))
                    .forEach(name -> reminders.schedule(
                            "hooks", name, Reminder.in(Duration.ZERO).attempts(1)));
            reminders.schedule("hooks", "acme:later", Reminder.in(Duration.ofDays(1)));
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .until(() -> reminders.status("hooks").failed() == 419);
            repaired.set(true);

            for (String query : List.of(
                    "change=cancel",
                    "state=retrying&change=cancel",
                    "state=failed&change=interrupt",
                    "state=failed&change=cancel&serach=gone")) {
                assertThat(node.send("POST", "/p2p/reminders/hooks?" + query, null)
                                .statusCode())
                        .as(query)
                        .isEqualTo(400);
            }
            assertThat(node.send("POST", "/p2p/reminders/hooks?state=failed&search=acme:", "{\"change\": \"now\"}")
                            .body())
                    .contains("\"change\":\"hurried\"", "\"count\":2");
            assertThat(node.send("POST", "/p2p/reminders/hooks?state=failed&change=cancel", null)
                            .body())
                    .contains("\"change\":\"cancelled\"", "\"count\":417");

            await().untilAsserted(() -> assertThat(sent).containsExactlyInAnyOrder("acme:1", "acme:2"));
            assertThat(reminders.status("hooks").failed()).isZero();
            assertThat(reminders.find("hooks", "acme:later").flatMap(ReminderStatus::next))
                    .isPresent();
        }
    }
}
