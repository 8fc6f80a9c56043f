package io.barrel.p2p.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** That it runs and loses nothing, with very little of everything. Nothing is timed. */
@Tag("pre-release")
class LongRunTests {

    @TempDir
    Path directory;

    @Test
    void allIsMeasured() throws IOException, InterruptedException {
        Settings settings = new Settings(1, Duration.ofMillis(20), Duration.ofMillis(20), directory.resolve("pair.md"));

        assertThat(LongRun.run(settings, 0.0001))
                .content()
                .contains(
                        "| One stream, 64 KiB | MB/s |",
                        "| One stream after 10 MB, 64 KiB | MB/s |",
                        "| Request of 64 B, 1 caller, p99 | µs |",
                        "| 10 streams |",
                        "| 1 connections |");
    }
}
