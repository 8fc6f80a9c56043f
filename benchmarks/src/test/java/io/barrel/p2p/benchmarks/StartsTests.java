package io.barrel.p2p.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing is timed. */
class StartsTests {

    @Test
    void addedIsTheMedianOfTheDifferencesWithinARound() {
        Comparison start = new Comparison(
                new Workload.Figure("Start", "ms"), List.of(200.0, 300.0, 500.0), List.of(320.0, 600.0, 610.0));

        assertThat(Starts.table(List.of(start)))
                .endsWith("| Start | ms | 300 (200 – 500) | 600 (320 – 610) | 120 (110 – 300) |\n");
    }

    @Test
    @Tag("pre-release")
    void nodeStartsInOneOfThem(@TempDir Path directory) throws IOException, InterruptedException {
        Settings settings = new Settings(0, Duration.ZERO, Duration.ZERO, directory.resolve("start.md"));

        assertThat(Starts.run(settings, false)).hasSize(2);
    }
}
