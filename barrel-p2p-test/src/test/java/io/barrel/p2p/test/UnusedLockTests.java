package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.client.lock.Lease;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class UnusedLockTests {

    /** A node that runs out of names hands an election over, and still announces that when the other has left. */
    @Test
    void electionThatAllNodesHaveLeftIsNotReportedAsWithoutALeader() {
        try (InMemoryCluster cluster = TestCluster.builder(2).seed(7).inMemory()) {
            BarrelP2p node = cluster.node(0).p2p();
            cluster.advance(Duration.ofSeconds(30));
            for (int first : List.of(0, 1_000)) {
                List<Lease> locks = IntStream.range(first, Math.min(first + 1_000, 1_010))
                        .mapToObj(
                                i -> node.shedLocks().acquire("order-" + i, Duration.ofSeconds(2), Duration.ZERO, null))
                        .toList();
                cluster.advance(Duration.ofSeconds(8));
                assertThat(locks).allMatch(lock -> lock.granted().getNow(null) == Lease.Result.DONE);
            }
            for (int second = 0; second < 40; second++) {
                cluster.advance(Duration.ofSeconds(1));
                assertThat(node.problems().snapshot()).isEmpty();
            }
            assertThat(node.leaders().elections())
                    .noneMatch(election -> election.name().endsWith(":order-0"));
        }
    }
}
