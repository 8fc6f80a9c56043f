package io.barrel.p2p.replacement;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deployments with empty disks, 100,000 keys and 20,000 reminders, for benchmarks/evidence/store.md. Not in the build.
 */
class Replacements {

    @TempDir
    private Path directory;

    @Test
    void oneReplica() throws Exception {
        run("one-replica", 1, 1, 20);
    }

    @Test
    void threeReplicas() throws Exception {
        run("three-replicas", 3, 1, 20);
    }

    @Test
    void blueGreen() throws Exception {
        run("blue-green", 3, 3, 20);
    }

    /** With fewer entries, so that it takes less than an hour. */
    @Test
    void manyReplacements() throws Exception {
        try (Rollout rollout = new Rollout(directory, "Replacements-many", 5_000, 1_000)) {
            rollout.run(3, 1, Integer.getInteger("replacements", 200));
        }
    }

    private void run(String name, int replicas, int atOnce, int times) throws Exception {
        try (Rollout rollout = new Rollout(directory, "Replacements-" + name, 100_000, 20_000)) {
            rollout.run(replicas, atOnce, times);
        }
    }
}
