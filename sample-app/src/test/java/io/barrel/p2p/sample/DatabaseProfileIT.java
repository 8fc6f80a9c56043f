package io.barrel.p2p.sample;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** The sample with the profile {@code database}: its nodes have nothing in common but an H2 file. */
@Tag("pre-release")
class DatabaseProfileIT {

    @TempDir
    private Path directory;

    @Test
    void nodesWithEmptyDisksHaveTheSaleAndTheReminder() throws IOException, InterruptedException {
        Path data = directory.resolve("sample-data");
        try (Nodes nodes = new Nodes(directory, "DatabaseProfileIT")) {
            List<NodeProcess> first = startTwo(nodes);
            assertThat(data.resolve("discovery")).doesNotExist();
            assertThat(Files.readString(data.resolve("database/sample.lock.db")))
                    .as("where H2 is served")
                    .containsPattern("server=(localhost|127.0.0.1)");
            assertThat(first.get(0).put("/api/features/sale", "true").statusCode())
                    .isEqualTo(202);
            assertThat(first.get(1)
                            .post("/api/reminders", "{\"text\": \"tea\", \"in\": \"PT1H\"}")
                            .statusCode())
                    .isEqualTo(202);

            for (NodeProcess node : first) {
                node.terminate();
                node.awaitExit(LONG_AWAIT_TIMEOUT);
            }
            assertThat(FileSystemUtils.deleteRecursively(data.resolve("node-0")))
                    .isTrue();
            assertThat(FileSystemUtils.deleteRecursively(data.resolve("node-1")))
                    .isTrue();

            List<NodeProcess> second = startTwo(nodes);
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(second).allSatisfy(node -> {
                        Board board = node.board();
                        assertThat(board.sale()).isTrue();
                        assertThat(board.reminders())
                                .extracting(ReminderBoard.Waiting::text)
                                .containsExactly("tea");
                    }));
        }
    }

    @Test
    void withoutTheProfileThereIsNoDataSource() {
        try (Nodes nodes = new Nodes(directory, "DatabaseProfileIT-without")) {
            // As the demo passes it.
            NodeProcess node = nodes.startOnAnyPort("--spring.profiles.include=");

            assertThat(node.json("/actuator/health").path("components").propertyNames())
                    .contains("p2p")
                    .doesNotContain("db");
            assertThat(node.warnings()).isEmpty();
        }
    }

    private static List<NodeProcess> startTwo(Nodes nodes) {
        String[] arguments = {"--spring.profiles.include=database", Nodes.PATIENT};
        List<NodeProcess> two = List.of(nodes.startOnAnyPort(arguments), nodes.startOnAnyPort(arguments));
        Nodes.awaitMesh(two);
        return two;
    }
}
