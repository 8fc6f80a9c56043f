package io.barrel.p2p.spring.boot.shedlock;

import static io.barrel.p2p.spring.boot.shedlock.LockCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.client.lock.Lease;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A lock for each tenant or order, in virtual time. */
@Tag("long")
class NewLockNamesTests {

    @Test
    void onlyTheFirstNameWaitsForAnElection() {
        try (LockCluster cluster = new LockCluster(3)) {
            cluster.decider(0);
            Duration start = cluster.nodes.now();

            for (int tenant = 0; tenant < 30; tenant++) {
                cluster.lock(cluster.node(tenant % 3), "tenant-" + tenant, LONG, Duration.ZERO)
                        .orElseThrow()
                        .unlock();
            }

            assertThat(cluster.nodes.now().minus(start)).isLessThan(Duration.ofSeconds(6));
        }
    }

    /** With 21 and 27, broadcasts after the crash take longer than a second. */
    static LongStream seeds() {
        return LongStream.concat(LongStream.of(21, 27), LongStream.range(0, Seeds.count(0)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void oneOfAllThatAskForANewNameAtOnceGetsItAlsoWhileTheCoordinatorChanges(long seed) {
        try (LockCluster cluster = new LockCluster(TestCluster.builder(4).seed(seed))) {
            TestNode coordinator = cluster.decider(0);
            List<TestNode> others = cluster.nodes.nodes().subList(1, 4);

            for (int order = 0; order < 12; order++) {
                String name = "order-" + order;
                if (order == 4) {
                    cluster.nodes.crash(coordinator);
                }
                assertOneGetsIt(cluster, others, name);
            }
        }
    }

    @Test
    void oneOfAllThatAskForTheFirstNameGetsItJustAfterAnotherNodeHasCrashed() {
        for (int seed = 0; seed < 12; seed++) {
            try (LockCluster cluster = new LockCluster(TestCluster.builder(4).seed(seed))) {
                cluster.nodes.crash(cluster.node(0));

                assertOneGetsIt(cluster, cluster.nodes.nodes().subList(1, 4), "seed-" + seed);
            }
        }
    }

    private static void assertOneGetsIt(LockCluster cluster, List<TestNode> three, String name) {
        List<Lease> leases = three.stream()
                .map(node -> node.p2p().shedLocks().acquire(name, LONG, Duration.ZERO, null))
                .toList();
        cluster.nodes.advanceUntil(
                () -> leases.stream().allMatch(lease -> lease.granted().isDone()), Duration.ofMinutes(1));

        assertThat(leases)
                .as(name)
                .extracting(lease -> lease.granted().join())
                .containsExactlyInAnyOrder(Lease.Result.DONE, Lease.Result.REFUSED, Lease.Result.REFUSED);
    }

    @Test
    void applicationsWithDifferentNamesOfLocksHaveNoConflict() {
        try (LockCluster cluster = new LockCluster(
                LockCluster.builder(2).configure((node, index) -> node.with(Scope.of("application-" + index, null))))) {
            cluster.decider(0);

            assertThat(cluster.lock(cluster.node(1), "other", LONG, Duration.ZERO))
                    .isPresent();
            cluster.advance(Duration.ofSeconds(5));

            assertThat(cluster.nodes.nodes())
                    .allMatch(node -> node.p2p().nameConflicts().isEmpty());
        }
    }
}
