package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.all;
import static io.barrel.p2p.test.NodeSelector.first;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.claim.ClaimCommand;
import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When new jobs and topics get their first seats while all nodes declare many of them. */
@Tag("long")
class ClaimBurstTests {

    private static final int NODES = 3;
    private static final ClaimOptions JOB = new ClaimOptions(1, Placement.SPREAD, false, 1, false, 1, 0, false);

    private final List<String> granted = new ArrayList<>();
    private final List<Long> grantedAt = new ArrayList<>();

    @ParameterizedTest(name = "{0} at a time, every {1} ms")
    @CsvSource({"1, 25", "40, 500"})
    void idleNodesRunEachNewJobAfterASecond(int atATime, int gapMillis) {
        try (InMemoryCluster cluster = TestCluster.builder(NODES).seed(7).inMemory()) {
            List<Duration> waits = waits(cluster, atATime, gapMillis, (name, job) -> {
                Recurrence hourly = Recurrence.fixedDelay(Duration.ofHours(1));
                cluster.nodes().forEach(node -> node.p2p().schedules().schedule(name, hourly, job));
            });
            assertThat(waits).hasSize(160).allMatch(wait -> wait.toMillis() < 1_100);
        }
    }

    /** The new holder of a seat waits another 250 ms for the progress of its reminders. */
    @Test
    void idleNodesFireTheReminderOfEachNewTopicAfterASecond() {
        try (InMemoryCluster cluster = TestCluster.builder(NODES).seed(7).inMemory()) {
            List<Duration> waits = waits(cluster, 1, 25, (topic, handler) -> {
                cluster.nodes().forEach(node -> node.p2p().reminders().handle(topic, handler));
                cluster.node(0).p2p().reminders().schedule(topic, "first", Reminder.in(Duration.ZERO));
            });
            assertThat(waits).hasSize(160).allMatch(wait -> wait.toMillis() < 1_350);
        }
    }

    /** Declares 160 jobs or topics, and returns the virtual time from each declaration to each of its runs. */
    private static List<Duration> waits(
            InMemoryCluster cluster, int atATime, int gapMillis, BiConsumer<String, Job> declare) {
        cluster.advance(Duration.ofSeconds(30));
        List<Duration> waits = new ArrayList<>();
        for (int i = 1; i <= 160; i++) {
            Duration declaredAt = cluster.now();
            declare.accept("task" + i, run -> waits.add(cluster.now().minus(declaredAt)));
            if (i % atATime == 0) {
                cluster.advance(Duration.ofMillis(gapMillis));
            }
        }
        cluster.advance(Duration.ofSeconds(12));
        return waits;
    }

    /** The inputs arrive faster than the nodes handle them, so each reads the claims of its rivals seconds late. */
    @Test
    void busyNodesGrantTheSeatOfEachNewJobOnce() {
        SimCluster cluster = busyCluster();
        declare(cluster, 600, Duration.ofMillis(2));
        cluster.settle(Duration.ofSeconds(30));
        assertThat(granted).hasSize(600).doesNotHaveDuplicates();
    }

    @Test
    void burstThatKeepsTheNodesBusyDelaysASeatByTenSecondsAtMost() {
        SimCluster cluster = busyCluster();
        long start = cluster.now();
        declare(cluster, 1_000, Duration.ofMillis(12));
        assertThat(grantedAt.get(0) - start).isBetween(11_000L, 11_500L);
    }

    private SimCluster busyCluster() {
        SimCluster cluster = SimCluster.of(NODES)
                .seed(7)
                .fullStack(SimSettings.DEFAULT)
                .joinedThrough(first())
                .settle(Duration.ofSeconds(30));
        cluster.protocols().listen(new SimProtocols.Listener() {
            @Override
            public void notified(int node, StateNotice notice) {
                if (notice instanceof SeatNotice.Granted seat) {
                    granted.add(seat.group());
                    grantedAt.add(cluster.now());
                }
            }
        });
        return cluster.slow(all(), Duration.ofMillis(2));
    }

    private static void declare(SimCluster cluster, int jobs, Duration gap) {
        for (int job = 0; job < jobs; job++) {
            for (int node = 0; node < NODES; node++) {
                cluster.protocols()
                        .inject(node, new NodeInput.Execute(new ClaimCommand.Enter("job:" + job, JOB, false)));
            }
            cluster.settle(gap);
        }
    }
}
