package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.Leadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An outside record of all leaderships that the nodes of an exclusive election were given. */
final class LeaderRecord {

    private final ExclusiveCluster cluster;
    private final String election;
    private final List<Given> given = new ArrayList<>();

    private record Given(TestNode node, Leadership leadership) {}

    LeaderRecord(ExclusiveCluster cluster, String election) {
        this.cluster = cluster;
        this.election = election;
    }

    void campaign(TestNode node) {
        node.p2p()
                .leaders()
                .campaign(
                        election,
                        CandidacyOptions.builder()
                                .guarantee(Guarantee.EXCLUSIVE)
                                .build())
                .listen(leadership -> {
                    if (leadership != null && leadership.isHeld()) {
                        given.add(new Given(node, leadership));
                    }
                });
    }

    private List<Given> held() {
        return given.stream().filter(each -> each.leadership().isHeld()).toList();
    }

    /** At most one is held, the arbiter counts its node as the holder, and each fence is greater than the last. */
    void check() {
        String seed = "seed " + cluster.nodes.seed();
        assertThat(held())
                .as(seed)
                .hasSizeLessThan(2)
                .allMatch(each -> cluster.isHolder("election:" + election, each.node()));
        assertThat(given.stream().map(each -> each.leadership().fence().term()).toList())
                .as(seed)
                .isSorted()
                .doesNotHaveDuplicates();
    }

    TestNode awaitLeader(Duration atMost) {
        cluster.await(() -> !held().isEmpty(), atMost);
        return held().get(0).node();
    }

    Leadership leadership(TestNode node) {
        return held().stream()
                .filter(each -> each.node().equals(node))
                .findFirst()
                .orElseThrow()
                .leadership();
    }
}
