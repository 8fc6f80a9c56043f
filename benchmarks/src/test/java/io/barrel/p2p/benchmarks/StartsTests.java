package io.barrel.p2p.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** That only one of the two applications has a node. Nothing is timed. */
@Tag("pre-release")
class StartsTests {

    @Test
    void nodeStartsInOneOfThem(@TempDir Path directory) throws IOException, InterruptedException {
        Starts.run(new Settings(0, Duration.ZERO, Duration.ZERO, directory.resolve("start.md")), false);

        assertThat(Files.readString(directory.resolve("start.log")))
                .containsOnlyOnce("cookie is the well-known default");
    }
}
