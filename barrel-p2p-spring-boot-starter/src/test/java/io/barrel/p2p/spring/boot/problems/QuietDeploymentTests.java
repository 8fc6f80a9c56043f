package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rolling updates and scaling of a properly configured cluster raise no false alarm. */
class QuietDeploymentTests {

    @TempDir
    private Path directory;

    @Tag("long")
    @ParameterizedTest(name = "database: {0}, kept disks: {1}")
    @CsvSource({"false, true", "true, false"})
    void everyKindOfUpdateIsQuiet(boolean database, boolean keptDisks) {
        deploy(database, keptDisks, 1, Duration.ofMinutes(9));
    }

    /** The pause is longer than the timeout of a leave, but no virtual time passes in it. */
    @Tag("long")
    @Test
    void pauseOfTheTestsJvmIsNoTimeoutOfALeave() {
        try (VirtualCluster cluster = new VirtualCluster(directory)) {
            Orchestrator pods = new Orchestrator(cluster, false, false);
            pods.scaleTo(2);
            pods.serve(Duration.ofMinutes(1));
            cluster.after(
                    Duration.ofMillis(2),
                    () -> await().pollDelay(Duration.ofSeconds(2)).until(() -> true));

            pods.scaleTo(1);

            assertThat(cluster.log.alarms()).isEmpty();
        }
    }

    @Tag("pre-release")
    @ParameterizedTest(name = "database: {0}, kept disks: {1}")
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void wholeDayIsQuiet(boolean database, boolean keptDisks) {
        deploy(database, keptDisks, 2, Duration.ofDays(1));
    }

    private void deploy(boolean database, boolean keptDisks, int rounds, Duration total) {
        try (VirtualCluster cluster = new VirtualCluster(directory)) {
            Orchestrator pods = new Orchestrator(cluster, database, keptDisks);
            List<Runnable> steps = List.of(
                    () -> pods.scaleTo(3),
                    () -> pods.roll(true),
                    () -> pods.roll(false),
                    () -> pods.scaleTo(1),
                    () -> pods.roll(true),
                    () -> pods.roll(false),
                    () -> pods.scaleTo(5),
                    () -> pods.scaleTo(2),
                    () -> pods.scaleTo(1));
            int count = rounds * steps.size();
            for (int i = 0; i < count; i++) {
                steps.get(i % steps.size()).run();
                pods.serve(total.dividedBy(count));
            }
            pods.scaleTo(0);

            assertThat(cluster.log.alarms()).isEmpty();
            assertThat(pods.problems).isEmpty();
            assertThat(pods.done).containsExactly(Shop.Work.values());
        }
    }
}
