package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.context.event.EventListener;

/** What an operator can do with runs that hang, on a real node. */
@Tag("long")
class ScheduleContributorTests {

    static class Hanging {

        final List<AuditEvent> audited = new CopyOnWriteArrayList<>();
        final CountDownLatch released = new CountDownLatch(1);

        @P2pScheduled(name = "export", fixedRate = "3650d")
        @ReminderListener("patient")
        void hang() throws InterruptedException {
            released.await();
        }

        @ReminderListener(topic = "hasty", timeout = "1s")
        void hangForASecond() throws InterruptedException {
            hang();
        }

        @EventListener
        void audit(AuditApplicationEvent event) {
            audited.add(event.getAuditEvent());
        }
    }

    private static HttpResponse<String> post(NodeApplication node, String job, String change) {
        return node.send("POST", "/p2p/schedules/" + job, "{\"change\": \"" + change + "\"}");
    }

    private static void assertAnswer(HttpResponse<String> answer, int status, String word) {
        assertThat(answer.body()).contains(word);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    private static void awaitJson(NodeApplication node, String path, String part) {
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(node.json(path).toString()).contains(part));
    }

    @Test
    void operatorPausesRunsInterruptsAndResumes(@TempDir Path data) {
        try (NodeApplication node = NodeApplication.start(
                WebApplicationType.SERVLET,
                List.of(Hanging.class),
                data,
                "management.endpoint.p2p.access=unrestricted",
                "barrel.p2p.claim.arrival-timeout=0s")) {
            P2pReminders reminders = node.context.getBean(P2pReminders.class);
            for (String topic : List.of("patient", "hasty")) {
                assertThat(reminders
                                .schedule(topic, "a", Reminder.in(Duration.ZERO).attempts(1), "")
                                .toCompletableFuture())
                        .succeedsWithin(LONG_AWAIT_TIMEOUT);
            }
            awaitJson(node, "/p2p/schedules", "\"next\"");

            assertAnswer(post(node, "export", "interrupt"), 409, "no_run_under_way");
            assertAnswer(post(node, "export", "pause"), 200, "pause");
            assertAnswer(post(node, "export", "now"), 200, "now");
            awaitJson(node, "/p2p/schedules/export", "runningAt");
            assertAnswer(post(node, "export", "now"), 409, "run_under_way");
            assertAnswer(post(node, "export", "interrupt"), 200, "interrupt");
            awaitJson(node, "/p2p/schedules/export", "interrupted by an operator");
            assertThat(node.json("/p2p/schedules/export").has("pausedSince")).isTrue();
            assertAnswer(post(node, "import", "pause"), 404, "unknown_job");
            assertAnswer(post(node, "export", "later"), 400, "malformed_input");
            assertAnswer(post(node, "x".repeat(161), "pause"), 400, "160");

            awaitJson(node, "/p2p/reminders/hasty", "exceeded its timeout of PT1S");
            awaitJson(node, "/p2p/reminders/patient", "runningAt");
            assertAnswer(
                    node.send("POST", "/p2p/reminders/patient", "{\"reminder\": \"a\", \"change\": \"interrupt\"}"),
                    200,
                    "interrupted");
            awaitJson(node, "/p2p/reminders/patient", "interrupted by an operator");

            node.context.getBean(Hanging.class).released.countDown();
            assertAnswer(post(node, "export", "resume"), 200, "resume");
            assertThat(node.json("/p2p/schedules/export").has("pausedSince")).isFalse();
            assertThat(node.context.getBean(Hanging.class).audited)
                    .filteredOn(event -> event.getType().equals("P2P_JOB_CHANGED"))
                    .extracting(event -> event.getData().get("change"))
                    .containsExactly("pause", "now", "interrupt", "resume");
        }
    }
}
