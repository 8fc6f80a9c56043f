package io.barrel.p2p.test.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.test.overload.ThrottledCluster.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the backoff must not delay, in a cluster whose round trips take 600 ms. */
@Tag("long")
class BackoffLimitSimTests {

    private static final int NODES = 24;

    private final ThrottledCluster cluster = ThrottledCluster.ofPods(NODES, Long.getLong("sim.seed", 1));

    @BeforeEach
    void form() {
        cluster.fill();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void distanceAloneDelaysNoFailureDetection() {
        slowDown();

        cluster.partition(List.of(cluster.live().get(5)));

        assertThat(cluster.await(cluster::isSettled, Duration.ofSeconds(15))).isTrue();
    }

    @Test
    void throttledNodesStillMarkASilentMemberDead() {
        cluster.stutter();
        slowDown();
        assertThat(cluster.live()).allMatch(Node::isBackingOff);

        cluster.partition(List.of(cluster.live().get(5)));

        assertThat(cluster.await(cluster::isSettled, Duration.ofSeconds(60))).isTrue();
    }

    /** The leader loses no link itself, so it depends on the suspicions of nodes that are no candidates. */
    @Test
    void leaderNoticesTheLossOfItsQuorumWithinTheUsualTimeouts() {
        CandidacyOptions quorum =
                CandidacyOptions.builder().minimumCandidates(2).build();
        Node first = cluster.live().get(0);
        List<Node> strangers = new ArrayList<>(cluster.live().subList(1, NODES));
        strangers.removeAll(neighboursOf(first));
        Candidacy leader = first.p2p().leaders().campaign("quorum", quorum);
        cluster.advance(Duration.ofSeconds(1));
        strangers.get(0).p2p().leaders().campaign("quorum", quorum);
        // Either candidate can win an election that begins while the nodes are slowed down.
        assertThat(cluster.await(() -> leader.leadership().isPresent(), Duration.ofSeconds(5)))
                .isTrue();
        cluster.stutter();
        slowDown();
        assertThat(leader.leadership()).isPresent();

        cluster.partition(List.of(strangers.get(0)));

        // The idle timeout, a redial and the hops of the suspicion.
        cluster.advance(Duration.ofSeconds(2 + 3 + 3));
        assertThat(leader.leadership()).isEmpty();
    }

    @Test
    void nodeWhoseNeighboursHaveJustFailedHandsItsEntriesOver() {
        cluster.stutter();
        slowDown();
        Node node = cluster.live().get(5);
        cluster.partition(neighboursOf(node));
        cluster.advance(Duration.ofSeconds(1));

        cluster.stop(List.of(node));
        cluster.awaitStops();

        assertThat(cluster.live())
                .anyMatch(other -> other.map().get(node.name().value()).isPresent());
    }

    private List<Node> neighboursOf(Node node) {
        return cluster.live().stream()
                .filter(other -> node.p2p().connections().stream()
                        .anyMatch(link -> link.active() && link.peer().equals(other.name())))
                .toList();
    }

    private void slowDown() {
        cluster.setLatency(Duration.ofMillis(300));
        cluster.advance(Duration.ofSeconds(15));
    }
}
