package io.barrel.p2p.test.evidence;

import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.test.Latency;
import io.barrel.p2p.test.SimCluster;
import io.barrel.p2p.test.SimProtocols;
import io.barrel.p2p.test.SimProtocols.Kind;
import io.barrel.p2p.test.SimSettings;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A healthy cluster whose nodes publish at random times, and a record of when each broadcast arrived. A broadcast is
 * expected on the nodes that had a neighbour when it was published, unless they stop before they get it.
 */
final class BroadcastDelays implements SimProtocols.Listener {

    /** In a rolling update, a node starts or the oldest one stops, in turn, after so many milliseconds. */
    private static final long MIN_STEP_MILLIS = 15_000;

    private final SimCluster cluster;
    private final int size;
    private final long graftMillis;
    private final SplittableRandom random;
    private final List<Published> published = new ArrayList<>();
    private int steps;

    private static final class Published {

        private final long time;
        private final BitSet expected;
        private boolean late;
        private int lastHop;

        Published(long time, BitSet expected) {
            this.time = time;
            this.expected = expected;
        }
    }

    /**
     * Totals of a series of broadcasts. The copies and frames include those of the member list's broadcasts.
     *
     * @param late broadcasts that some node got only after the graft timeout
     * @param lost broadcasts that some node never got
     * @param lastHops hops to the last node
     * @param frames all frames of Plumtree, including the copies
     */
    record Totals(long broadcasts, long late, long lost, long lastHops, long copies, long frames) {

        Totals plus(Totals other) {
            return new Totals(
                    broadcasts + other.broadcasts,
                    late + other.late,
                    lost + other.lost,
                    lastHops + other.lastHops,
                    copies + other.copies,
                    frames + other.frames);
        }

        double each(long total) {
            return (double) total / broadcasts;
        }
    }

    /** Starts a cluster, and lets it settle. One more node stays down until a rolling update. */
    BroadcastDelays(int size, SimSettings settings, long seed) {
        this.size = size;
        this.graftMillis = settings.gossip().graftTimeout().toMillis();
        this.random = new SplittableRandom(seed);
        this.cluster = SimCluster.of(size + 1)
                .seed(seed)
                .latency(Latency.uniform(1, 3))
                .fullStack(settings)
                .contactsAre(first());
        for (int index = 0; index < size; index++) {
            cluster.start(node(index)).settle(Duration.ofMillis(100));
        }
        cluster.settle(Duration.ofMinutes(5)).protocols().listen(this);
    }

    /** Publishes from random nodes, with exponentially distributed gaps of that mean. */
    Totals send(int count, Duration meanGap, boolean rollingUpdate) {
        published.clear();
        cluster.protocols().measure(false);
        // Among several steps between two broadcasts, one would repair what another has divided.
        long step = Math.max(MIN_STEP_MILLIS, meanGap.toMillis());
        long nextStep = rollingUpdate ? cluster.now() + step : Long.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            long due = cluster.now() + Math.round(random.nextExponential() * meanGap.toMillis());
            for (; nextStep <= due; nextStep += step) {
                settleUntil(nextStep);
                startOrStopOne();
            }
            settleUntil(due);
            publish();
        }
        cluster.settle(Duration.ofSeconds(10));
        return totals();
    }

    private void settleUntil(long time) {
        cluster.settle(Duration.ofMillis(time - cluster.now()));
    }

    private void startOrStopOne() {
        int oldest = steps / 2 % (size + 1);
        if (steps++ % 2 == 0) {
            cluster.contactsAre(SimCluster::up).start(node((oldest + size) % (size + 1)));
        } else {
            cluster.stop(node(oldest));
            published.stream()
                    .filter(broadcast -> cluster.now() - broadcast.time < graftMillis)
                    .forEach(broadcast -> broadcast.expected.clear(oldest));
        }
    }

    private void publish() {
        List<Integer> joined = cluster.up().stream()
                .filter(index -> !cluster.hasLeft(index) && hasNeighbour(index))
                .toList();
        BitSet expected = new BitSet();
        joined.forEach(expected::set);
        byte[] number = ByteBuffer.allocate(4).putInt(published.size()).array();
        published.add(new Published(cluster.now(), expected));
        cluster.protocols().publish(joined.get(random.nextInt(joined.size())), "evidence", number);
    }

    private boolean hasNeighbour(int index) {
        return cluster.protocols().machine(index).membership().activeCount() > 0;
    }

    @Override
    public void delivered(int node, Broadcast broadcast, int hops) {
        Published fate = published.get(broadcast.payload().getInt(0));
        if (fate.expected.get(node)) {
            fate.expected.clear(node);
            fate.late |= cluster.now() - fate.time >= graftMillis;
            if (cluster.now() > fate.time) {
                fate.lastHop = Math.max(fate.lastHop, hops);
            }
        }
    }

    private Totals totals() {
        SimProtocols protocols = cluster.protocols();
        return new Totals(
                published.size(),
                published.stream().filter(fate -> fate.late).count(),
                published.stream().filter(fate -> !fate.expected.isEmpty()).count(),
                published.stream().mapToLong(fate -> fate.lastHop).sum(),
                protocols.messages(Kind.PUSH),
                Stream.of(Kind.PUSH, Kind.IHAVE, Kind.GRAFT, Kind.PRUNE)
                        .mapToLong(protocols::messages)
                        .sum());
    }
}
