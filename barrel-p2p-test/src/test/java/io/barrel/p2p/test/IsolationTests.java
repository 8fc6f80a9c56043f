package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.claim.PartitionPolicy;
import io.barrel.p2p.leader.Leadership;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without a database, a node that is cut off from two or more members takes no work. All times are virtual. */
@Tag("long")
class IsolationTests {

    private final PartitionedDeployment nodes = new PartitionedDeployment(1, false);
    private final WorkTimeline work = nodes.timeline;

    @AfterEach
    void close() {
        nodes.close();
    }

    private Leadership leadership() {
        return nodes.leaders()
                .get(0)
                .p2p()
                .leaders()
                .campaign(PartitionedDeployment.ELECTION)
                .leadership()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 8})
    void isolatedNodeGivesUpItsWorkAndResumesWithANeighbour(int size) {
        nodes.start(size);
        TestNode isolated = nodes.leaders().get(0);
        Leadership lost = leadership();
        long cut = nodes.now();
        nodes.cluster.partition(isolated);
        nodes.advance(60);
        assertThat(work.workers(cut + 3_000)).isNotEmpty().doesNotContain(isolated);
        assertThat(lost.lost().toCompletableFuture()).isCompletedWithValue(LossReason.ISOLATED);
        TestNode successor = nodes.leaders().get(0);

        long healed = nodes.now();
        nodes.cluster.heal();
        nodes.advance(60);
        assertThat(work.workers(healed)).contains(isolated);
        assertThat(nodes.leaders()).containsExactly(successor);
        assertThat(work.duplicates(cut + 10_000)).isEmpty();
        assertThat(work.longestOverlap()).isZero();
        assertThat(work.unfired(healed)).isEmpty();
    }

    @Test
    void survivorOfTwoGoesOn() {
        nodes.cluster.partition(nodes.start(2).get(0));
        nodes.advance(20);
        assertThat(nodes.leaders()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"left", "killed", "silent in turn"})
    void lastNodeKeepsItsLeadershipIfTheOthers(String how) {
        if (how.equals("killed")) {
            nodes.cluster.memoryNetwork().enableIcmp(false);
        }
        nodes.start(3);
        Leadership kept = leadership();
        for (TestNode other : nodes.others(nodes.leaders().get(0))) {
            if (how.equals("left")) {
                nodes.cluster.remove(other);
            } else {
                nodes.cluster.crash(other);
                nodes.advance(how.equals("killed") ? 0 : 10);
            }
        }
        nodes.advance(30);
        assertThat(kept.isHeld()).isTrue();
        assertThat(work.longestGap("job", nodes.now() - 10_000, nodes.now())).isLessThan(1_500);
    }

    @Test
    void lastNodeIdlesIfTheOthersFallSilentTogetherUntilANewOneComes() {
        List<TestNode> all = nodes.start(3);
        long silence = nodes.now();
        all.subList(1, 3).forEach(nodes.cluster::crash);
        nodes.advance(60);
        assertThat(work.workers(silence + 5_000)).isEmpty();

        nodes.start(1);
        assertThat(work.workers(nodes.now() - 2_000)).contains(all.get(0));
    }

    @Test
    void withAvailabilityAnIsolatedNodeWorks() {
        nodes.policy = PartitionPolicy.AVAILABILITY;
        nodes.cluster.partition(nodes.start(3).get(0));
        nodes.advance(20);
        assertThat(nodes.leaders()).hasSize(2);
    }
}
