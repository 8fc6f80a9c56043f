package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.all;
import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.map.ReplicatedMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Maps of the application in the simulator. */
class ReplicatedMapSimTests {

    private static final int NODES = 10;

    private final SimCluster cluster = SimCluster.of(NODES)
            .seed(5)
            .fullStack(SimSettings.DEFAULT)
            .joinedThrough(first())
            .settle(Duration.ofMinutes(1));

    private ReplicatedMap<String, String> map(int node) {
        return SimMaps.map(cluster, node, "flags");
    }

    private List<Map<String, String>> read() {
        return cluster.up().stream()
                .map(node -> map(node).snapshot())
                .distinct()
                .toList();
    }

    @Test
    void halvesThatBothWroteAgreeAfterHealing() {
        map(0).put("old", "1");
        cluster.settle(Duration.ofSeconds(1)).partition(range(0, 5)).settle(Duration.ofSeconds(30));
        map(1).put("here", "1");
        map(1).put("both", "here");
        cluster.settle(Duration.ofSeconds(1));
        map(8).put("both", "there");
        map(8).remove("old");
        cluster.settle(Duration.ofMinutes(2));
        assertThat(read()).hasSize(2);
        cluster.heal().settle(Duration.ofMinutes(1));
        assertThat(read()).containsExactly(Map.of("here", "1", "both", "there"));
    }

    @Test
    void valueOfANodeThatDiedIsGoneAndDoesNotComeBackWithIt() {
        map(3).putEphemeral("desk", "n3");
        map(3).put("stays", "1");
        cluster.settle(Duration.ofSeconds(1));
        assertThat(read()).containsExactly(Map.of("desk", "n3", "stays", "1"));
        cluster.crash(node(3)).settle(Duration.ofSeconds(30));
        assertThat(read()).containsExactly(Map.of("stays", "1"));
        cluster.start(node(3)).settle(Duration.ofMinutes(1));
        assertThat(read()).containsExactly(Map.of("stays", "1"));
    }

    @Test
    void mapIsThereAgainAfterAllNodesWereKilled() {
        map(3).put("beta", "on");
        map(4).put("gone", "1");
        map(5).putEphemeral("desk", "n5");
        cluster.settle(Duration.ofSeconds(5));
        map(6).remove("gone");
        cluster.settle(Duration.ofSeconds(5)).crash(all()).settle(Duration.ofMinutes(10));
        cluster.start(all()).settle(Duration.ofMinutes(1));
        assertThat(read()).containsExactly(Map.of("beta", "on"));
    }

    /** All others have forgotten both values when the node returns. */
    @Test
    @Tag("long")
    void permanentValueDoesNotComeBackAfterAShortOneHasExpired() {
        map(0).put("beta", "lasting");
        cluster.settle(Duration.ofMinutes(2)).crash(node(3));
        map(0).put("beta", "short", Duration.ofMinutes(1));
        cluster.settle(Duration.ofHours(2)).start(node(3)).settle(Duration.ofMinutes(2));
        assertThat(read()).containsExactly(Map.of());
    }

    /**
     * The first writes prune the tree. From then on a broadcast is one message to each of the nine other nodes, or two
     * if a large one follows it on the tree.
     */
    @Test
    void backlogOfWritesReachesAllInFewBroadcasts() {
        for (int i = 0; i < 3; i++) {
            map(2).put("key-" + i, "0");
            cluster.settle(Duration.ofSeconds(2));
        }
        cluster.protocols().measure(false);
        for (int i = 0; i < 1_000; i++) {
            SimMaps.withBacklog(cluster, 2, "flags").put("key-" + i, "1");
        }
        cluster.settle(Duration.ofSeconds(2));
        assertThat(read()).singleElement().satisfies(all -> assertThat(all).hasSize(1_000));
        assertThat(cluster.protocols().messages(SimProtocols.Kind.PUSH)).isLessThan(200);
    }
}
