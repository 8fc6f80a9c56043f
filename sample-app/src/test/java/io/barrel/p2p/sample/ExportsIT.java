package io.barrel.p2p.sample;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes share the lock and the limit of exports. */
@Tag("extended")
class ExportsIT {

    @Test
    void exportIsRefusedWhileAnotherNodeRunsItAndBeyondTheLimit(@TempDir Path directory) {
        try (Nodes nodes = new Nodes(directory, "ExportsIT")) {
            NodeProcess one = nodes.startOnAnyPort(Nodes.STEADY);
            NodeProcess other = nodes.startOnAnyPort(Nodes.STEADY);
            Nodes.awaitMesh(List.of(one, other));

            FutureTask<Integer> slow = new FutureTask<>(
                    () -> one.put("/api/exports/sales?seconds=8", "").statusCode());
            Thread.ofVirtual().start(slow);
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .until(() -> one.json("/actuator/p2p/keyLocks").path("held").asInt() == 1);
            assertThat(other.put("/api/exports/sales", "").statusCode()).isEqualTo(409);
            assertThat(slow).succeedsWithin(LONG_AWAIT_TIMEOUT).isEqualTo(200);

            List<Integer> statuses = IntStream.range(0, 12)
                    .mapToObj(i -> (i % 2 == 0 ? one : other)
                            .put("/api/exports/sales", "")
                            .statusCode())
                    .toList();
            assertThat(statuses)
                    .containsOnly(200, 429)
                    .filteredOn(status -> status == 200)
                    .hasSize(9);
        }
    }
}
