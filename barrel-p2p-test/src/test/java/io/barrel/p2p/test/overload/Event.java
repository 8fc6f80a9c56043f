package io.barrel.p2p.test.overload;

import io.barrel.p2p.test.overload.ThrottledCluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** What makes work for a cluster. Each event returns when its cause has ended. */
enum Event {

    /** All nodes start at once. */
    START {
        @Override
        void happen(ThrottledCluster cluster, double share) {
            cluster.start(cluster.size(), Duration.ZERO);
        }
    },

    /** A quarter of the nodes is told to stop gracefully. */
    STOP {
        @Override
        void happen(ThrottledCluster cluster, double share) {
            cluster.stop(quarter(cluster.live(), 3));
        }
    },

    /** A quarter of the nodes is killed. */
    KILL {
        @Override
        void happen(ThrottledCluster cluster, double share) {
            cluster.kill(quarter(cluster.live(), 0));
        }
    },

    /** Four times, a quarter of new nodes starts, and old ones stop when those are ready or a minute has passed. */
    ROLLING_UPDATE {
        @Override
        void happen(ThrottledCluster cluster, double share) {
            List<Node> old = cluster.live();
            for (int step = 0; step < 4; step++) {
                cluster.awaitStops();
                List<Node> replaced = old.subList(step * old.size() / 4, (step + 1) * old.size() / 4);
                List<Node> added = cluster.start(replaced.size(), Duration.ZERO);
                cluster.await(() -> added.stream().allMatch(Node::isSynchronized), Duration.ofMinutes(1));
                cluster.stop(replaced);
            }
        }
    },

    /** All nodes lose nine tenths of their share for a minute. */
    THROTTLING {
        @Override
        void happen(ThrottledCluster cluster, double share) {
            cluster.setShare(share / 10);
            cluster.advance(Duration.ofMinutes(1));
            cluster.setShare(share);
        }
    };

    /** Lets the event happen to a cluster whose nodes have that share of a core. */
    abstract void happen(ThrottledCluster cluster, double share);

    /** Gives the nodes that share of a core, lets the event happen, and waits for the cluster to settle. */
    Outcome measure(ThrottledCluster cluster, double share, Duration limit) {
        cluster.setShare(share);
        return Outcome.of(cluster, () -> happen(cluster, share), limit);
    }

    private static List<Node> quarter(List<Node> nodes, int offset) {
        return IntStream.range(0, nodes.size())
                .filter(index -> index % 4 == offset)
                .mapToObj(nodes::get)
                .toList();
    }
}
