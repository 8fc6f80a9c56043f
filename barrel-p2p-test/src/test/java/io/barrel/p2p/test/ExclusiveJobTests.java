package io.barrel.p2p.test;

import static io.barrel.p2p.test.ExclusiveCluster.LEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Jobs with a lease. A run that takes time lets it pass on the thread of the test. */
class ExclusiveJobTests {

    private static final String JOB = "invoices";
    private static final JobOptions EXCLUSIVE =
            JobOptions.builder().guarantee(Guarantee.EXCLUSIVE).build();
    private static final Duration PERIOD = Duration.ofSeconds(10);

    private final ExclusiveCluster cluster = new ExclusiveCluster(3, 1);
    private final List<Run> runs = new ArrayList<>();

    private record Run(TestNode node, Instant tick, int attempt, boolean leased) {}

    @AfterEach
    void everyRunHadTheLease() {
        cluster.close();
        assertThat(runs).isNotEmpty().allMatch(Run::leased);
    }

    private void schedule(Duration period, BiConsumer<TestNode, Occurrence> work) {
        for (TestNode node : cluster.nodes.nodes()) {
            node.p2p().schedules().schedule(JOB, Recurrence.every(period), EXCLUSIVE, occurrence -> {
                record(node, occurrence);
                work.accept(node, occurrence);
            });
        }
    }

    private void record(TestNode node, Occurrence occurrence) {
        runs.add(new Run(node, occurrence.scheduledFor(), occurrence.attempt(), cluster.isHolder("job:" + JOB, node)));
    }

    private Run awaitRun(Duration atMost) {
        int before = runs.size();
        cluster.await(() -> runs.size() > before, atMost);
        return runs.get(before);
    }

    @Test
    void inAPartitionOnlyOneSideRunsTheTicks() {
        schedule(PERIOD, (node, occurrence) -> {});
        TestNode holder = awaitRun(LEASE).node();

        cluster.nodes.partition(holder);
        cluster.advance(Duration.ofMinutes(1));

        assertThat(runs).hasSizeGreaterThan(5).allMatch(run -> run.node().equals(holder));
    }

    @Test
    void leaseFollowsTheRetriesFromNodeToNode() {
        schedule(Duration.ofMinutes(1), (node, occurrence) -> {
            if (occurrence.attempt() < 3) {
                throw new IllegalStateException("not yet");
            }
        });

        awaitRun(Duration.ofMinutes(2));
        cluster.await(() -> runs.size() == 3, Duration.ofSeconds(4));

        assertThat(runs).map(Run::node).doesNotHaveDuplicates();
        assertThat(awaitRun(Duration.ofMinutes(1)).attempt()).isOne();
    }

    @Test
    void runOfAnOperatorWaitsForTheLease() {
        schedule(Duration.ofDays(1), (node, occurrence) -> {});
        cluster.connections().forEach(connection -> connection.down = true);
        cluster.advance(PERIOD);

        cluster.nodes
                .node(0)
                .p2p()
                .schedules()
                .runNow(JOB)
                .toCompletableFuture()
                .join();
        cluster.advance(LEASE);

        assertThat(runs).isEmpty();
        cluster.connections().forEach(ExclusiveCluster.Connection::repair);
        awaitRun(Duration.ofSeconds(3));
    }

    @Test
    void firstRunOfAFixedDelayWaitsForTheLease() {
        cluster.connections().forEach(connection -> connection.down = true);
        TestNode node = cluster.nodes.node(0);
        node.p2p()
                .schedules()
                .schedule(JOB, Recurrence.fixedDelay(PERIOD), EXCLUSIVE, occurrence -> record(node, occurrence));
        cluster.advance(LEASE);

        assertThat(runs).isEmpty();
        cluster.connection(node).repair();
        awaitRun(Duration.ofSeconds(3));
    }

    @Test
    void runIsInterruptedBeforeItsLeaseExpiresAndRunsAgainElsewhere() {
        AtomicBoolean leasedAtInterrupt = new AtomicBoolean();
        schedule(Duration.ofMinutes(1), (node, occurrence) -> {
            if (runs.size() == 1) {
                cluster.connection(node).down = true;
                cluster.await(Thread::interrupted, LEASE);
                leasedAtInterrupt.set(cluster.isHolder("job:" + JOB, node));
            }
        });

        Run first = awaitRun(Duration.ofMinutes(2));
        Run second = awaitRun(LEASE);

        assertThat(leasedAtInterrupt).isTrue();
        assertThat(second.node()).isNotEqualTo(first.node());
        assertThat(second).extracting(Run::tick, Run::attempt).containsExactly(first.tick(), 1);
    }

    @Test
    void runKeepsTheLeaseWhenItsNodeIsPartitionedAndRetires() {
        AtomicInteger runsAtItsEnd = new AtomicInteger();
        schedule(PERIOD, (node, occurrence) -> {
            if (runs.size() == 1) {
                cluster.nodes.partition(node);
                node.p2p().retire();
                cluster.await(Thread::interrupted, LEASE.multipliedBy(2));
                cluster.advance(LEASE.multipliedBy(2));
                runsAtItsEnd.set(runs.size());
            }
        });

        TestNode first = awaitRun(Duration.ofMinutes(2)).node();

        assertThat(runsAtItsEnd).hasValue(1);
        assertThat(awaitRun(Duration.ofSeconds(3)).node()).isNotEqualTo(first);
    }

    @Test
    void nodeThatStopsReleasesTheLease() {
        schedule(Duration.ofSeconds(1), (node, occurrence) -> {});
        TestNode holder = awaitRun(LEASE).node();

        cluster.nodes.stop(holder);

        assertThat(awaitRun(Duration.ofSeconds(2)).node()).isNotEqualTo(holder);
    }
}
