package io.barrel.p2p.benchmarks.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** That the processes run and the rows are right, at a size that no node notices. Nothing is timed. */
@Tag("pre-release")
class TrialTests {

    @Test
    void smallClusterSettlesAfterEachEvent(@TempDir Path directory) throws IOException, InterruptedException {
        List<Row> rows = run(directory, List.of());

        assertThat(rows).extracting(row -> row.event).containsExactly(Event.START, Event.LEAVE, Event.JOIN, Event.KILL);
        assertThat(rows).allSatisfy(row -> {
            assertThat(row.missed).as(row.text()).isFalse();
            assertThat(row.lost).isZero();
            assertThat(row.usage.stall()).isPositive();
        });
    }

    @Test
    void nodeThatCannotStartIsAMissInItsRow(@TempDir Path directory) throws IOException, InterruptedException {
        assertThat(run(directory, List.of("-XX:+NoSuchOption")))
                .singleElement()
                .satisfies(row -> assertThat(row.text()).contains("| missed |", "its process has ended"));
    }

    private static List<Row> run(Path directory, List<String> options) throws IOException, InterruptedException {
        LimitSettings settings = new LimitSettings(
                List.of(), List.of(), Timeouts.LONG_AWAIT_TIMEOUT, options, directory.resolve("limits.md"));
        List<Row> rows = new ArrayList<>();
        Trial.run(Kind.ELECTIONS, 3, settings, rows::add);
        return rows;
    }
}
