package io.barrel.p2p.spring.boot.shedlock;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.client.lock.Lease;
import io.barrel.p2p.internal.client.lock.Lease.Result;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import io.barrel.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random callers on nodes whose clocks differ and that crash, restart and are replaced, judged by the callers' own
 * record.
 */
@Tag("long")
class RandomLockTests {

    private static final long AT_MOST = 8_000;
    private static final long STEP = 20;
    private static final long BETWEEN_FAULTS = 12_000;

    /** How much later than for its caller a lock may end for others. */
    private static final long LATENCY = 200;

    /** One call. Times are the cluster's milliseconds. */
    private static final class Call {
        final TestNode node;
        final Lease lease;
        final long askedAt;
        final long atLeast;
        final long work;
        long answeredAt = Long.MAX_VALUE;
        boolean granted;
        boolean refused;

        /** Until when nobody else may get the lock, and from when it must not keep anybody from it. */
        long heldUntil;

        long freeFrom = Long.MAX_VALUE;

        @Nullable
        CompletableFuture<Result> release;

        Call(TestNode node, long now, Random random) {
            this.node = node;
            this.askedAt = now;
            this.atLeast = random.nextInt(3) * 400L;
            this.work = random.nextInt(600);
            this.lease = node.p2p().shedLocks().acquire("job", ofMillis(AT_MOST), ofMillis(atLeast), null);
        }

        boolean isOver() {
            return freeFrom != Long.MAX_VALUE;
        }

        void proceed(long now) {
            if (answeredAt == Long.MAX_VALUE && lease.granted().isDone()) {
                assertThat(lease.granted().join()).isNotEqualTo(Result.UNDECIDED);
                answeredAt = now;
                granted = lease.granted().join() == Result.DONE;
                refused = !granted;
                heldUntil = askedAt + AT_MOST;
                freeFrom = granted ? Long.MAX_VALUE : 0;
            } else if (granted && release == null && now >= answeredAt + work) {
                release = lease.release();
                heldUntil = Math.max(now, askedAt + atLeast);
            } else if (release != null && release.isDone()) {
                assertThat(release.join()).isEqualTo(Result.DONE);
                freeFrom = Math.max(now, answeredAt + atLeast) + LATENCY;
            }
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, Seeds.count(3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void lockHasOneHolderAndIsRefusedOnlyWhileItMayBeHeld(long seed) {
        Random random = new Random(seed);
        List<Call> calls = new ArrayList<>();
        try (LockCluster cluster =
                new LockCluster(TestCluster.builder(2 + (int) (seed % 3)).seed(seed))) {
            cluster.nodes.nodes().forEach(node -> cluster.nodes.clock(node, ofMillis(random.nextInt(1_000))));
            for (long time = STEP; time < 6 * BETWEEN_FAULTS; time += STEP) {
                cluster.advance(ofMillis(STEP));
                long now = cluster.nodes.now().toMillis();
                calls.stream().filter(call -> !call.isOver()).forEach(call -> call.proceed(now));
                List<TestNode> running = cluster.nodes.nodes().stream()
                        .filter(node -> node.state() == TestNode.State.RUNNING)
                        .toList();
                TestNode node = running.get(random.nextInt(running.size()));
                if (time % BETWEEN_FAULTS == 0) {
                    calls.stream()
                            .filter(call -> call.node.equals(node) && !call.isOver())
                            .forEach(call -> call.freeFrom = now + AT_MOST + BETWEEN_FAULTS);
                    end(cluster, node, random);
                } else if (random.nextInt(8) == 0) {
                    calls.add(new Call(node, now, random));
                } else if (random.nextInt(200) == 0 || time % BETWEEN_FAULTS == 8_000) {
                    replace(cluster, random);
                }
            }
        }

        List<Call> granted = calls.stream().filter(call -> call.granted).toList();
        assertThat(granted).hasSizeGreaterThan(5);
        for (Call call : granted) {
            assertThat(granted)
                    .as("other holders at %d", call.answeredAt)
                    .noneMatch(other -> !other.equals(call)
                            && other.answeredAt <= call.answeredAt
                            && call.answeredAt < other.heldUntil);
        }
        for (Call call : calls.stream().filter(call -> call.refused).toList()) {
            assertThat(calls)
                    .as("a reason for the refusal at %d", call.answeredAt)
                    .anyMatch(other -> other.askedAt <= call.answeredAt && other.freeFrom > call.askedAt);
        }
    }

    private static void end(LockCluster cluster, TestNode node, Random random) {
        if (random.nextBoolean()) {
            cluster.nodes.crash(node);
        } else {
            cluster.nodes.stop(node);
        }
    }

    /** Starts the node that has ended again, or another one with an empty disk. */
    private static void replace(LockCluster cluster, Random random) {
        for (TestNode node : cluster.nodes.nodes()) {
            if (node.state() != TestNode.State.RUNNING && random.nextBoolean()) {
                cluster.nodes.restart(node);
            } else if (node.state() != TestNode.State.RUNNING) {
                cluster.nodes.remove(node);
                cluster.nodes.add();
            }
        }
    }
}
