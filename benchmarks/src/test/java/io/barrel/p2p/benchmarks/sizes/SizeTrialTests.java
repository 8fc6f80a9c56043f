package io.barrel.p2p.benchmarks.sizes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** That the processes run and the rows are right, in a small cluster. Nothing is timed. */
@Tag("pre-release")
class SizeTrialTests {

    @Test
    void smallClusterSettlesAfterEachEvent(@TempDir Path logs) throws IOException, InterruptedException {
        SizeSettings settings = new SizeSettings(
                Duration.ofMillis(500),
                1,
                Duration.ofMillis(100),
                Timeouts.LONG_AWAIT_TIMEOUT,
                List.of("-XX:TieredStopAtLevel=1"));
        List<Row> rows = new ArrayList<>();

        try (Cluster cluster = new Cluster(settings.options(), logs)) {
            assertThat(new Trial(cluster, 8, settings, rows::add).run()).isTrue();
        }

        assertThat(rows).hasSize(6).allMatch(row -> row.isSettled() && row.lacking() == 0);
        assertThat(rows.get(0).usage().handshakes()).isGreaterThanOrEqualTo(7);
    }
}
