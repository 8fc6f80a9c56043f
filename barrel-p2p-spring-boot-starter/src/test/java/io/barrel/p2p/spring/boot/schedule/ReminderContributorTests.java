package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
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
}
