package io.barrel.p2p.sample;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What outlives all nodes. */
@Tag("extended")
class RestartIT {

    @TempDir
    private Path directory;

    @Test
    void reminderFiresOnceAndTheSaleContinuesAfterAllNodesWereKilled() throws InterruptedException {
        try (Nodes nodes = new Nodes(directory, "RestartIT")) {
            List<NodeProcess> killed = startThree(nodes);
            assertThat(killed.get(0).put("/api/features/sale", "true").statusCode())
                    .isEqualTo(202);
            remind(killed.get(1), "before", "PT15S");
            for (NodeProcess node : killed) {
                node.kill();
            }

            List<NodeProcess> three = startThree(nodes);

            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(three)
                            .allMatch(node -> node.board().sale())
                            .anyMatch(node -> texts(node).contains("Reminder: before")));
            remind(three.get(0), "after", "PT0S");
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(three).allMatch(node -> texts(node).contains("Reminder: after")));
            assertThat(three.stream()
                            .flatMap(node -> node.board().messages().stream())
                            .distinct())
                    .as("each posted by one node, once")
                    .extracting(Message::text)
                    .containsExactlyInAnyOrder("Reminder: before", "Reminder: after");
        }
    }

    private static List<NodeProcess> startThree(Nodes nodes) {
        List<NodeProcess> three = List.of(
                nodes.startOnAnyPort(Nodes.PATIENT),
                nodes.startOnAnyPort(Nodes.PATIENT),
                nodes.startOnAnyPort(Nodes.PATIENT));
        Nodes.awaitMesh(three);
        return three;
    }

    private static void remind(NodeProcess node, String text, String in) {
        assertThat(node.post("/api/reminders", "{\"text\": \"" + text + "\", \"in\": \"" + in + "\"}")
                        .statusCode())
                .isEqualTo(202);
    }

    private static List<String> texts(NodeProcess node) {
        return node.board().messages().stream().map(Message::text).toList();
    }
}
