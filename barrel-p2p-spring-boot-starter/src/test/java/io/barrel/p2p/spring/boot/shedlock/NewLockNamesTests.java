package io.barrel.p2p.spring.boot.shedlock;

import static io.barrel.p2p.spring.boot.shedlock.LockCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.InternalApi;
import io.barrel.p2p.lock.Lease;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A lock for each tenant or order, in virtual time. */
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

    @Test
    void oneOfAllThatAskForANewNameAtOnceGetsItAlsoWhileTheCoordinatorChanges() {
        try (LockCluster cluster = new LockCluster(4)) {
            TestNode coordinator = cluster.decider(0);
            List<TestNode> others = cluster.nodes.nodes().subList(1, 4);

            for (int order = 0; order < 12; order++) {
                String name = "order-" + order;
                List<Lease> leases = others.stream()
                        .map(node -> InternalApi.locks(node.p2p()).acquire(name, LONG, Duration.ZERO, null))
                        .toList();
                if (order == 4) {
                    cluster.nodes.crash(coordinator);
                }
                cluster.nodes.advanceUntil(
                        () -> leases.stream().allMatch(lease -> lease.granted().isDone()), Duration.ofMinutes(1));

                assertThat(leases)
                        .as(name)
                        .extracting(lease -> lease.granted().join())
                        .containsExactlyInAnyOrder(Lease.Result.DONE, Lease.Result.REFUSED, Lease.Result.REFUSED);
            }
        }
    }

    @Test
    void applicationsWithDifferentNamesOfLocksHaveNoConflict() {
        try (LockCluster cluster = new LockCluster(
                TestCluster.builder(2).configure((node, index) -> node.with(Scope.of("application-" + index, null))))) {
            cluster.decider(0);

            assertThat(cluster.lock(cluster.node(1), "other", LONG, Duration.ZERO))
                    .isPresent();
            cluster.advance(Duration.ofSeconds(5));

            assertThat(cluster.nodes.nodes())
                    .allMatch(node -> node.p2p().nameConflicts().isEmpty());
        }
    }
}
