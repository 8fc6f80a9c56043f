package io.barrel.p2p.replacement;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The smallest form of {@link Replacements}. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no SIGTERM")
@Tag("extended")
class ReplacementIT {

    @Test
    void singleReplicaWithAnEmptyDiskIsReplacedWithoutLoss(@TempDir Path directory) throws Exception {
        try (Rollout rollout = new Rollout(directory, "ReplacementIT", 5_000, 1_000)) {
            rollout.run(1, 1, 1);
        }
    }
}
