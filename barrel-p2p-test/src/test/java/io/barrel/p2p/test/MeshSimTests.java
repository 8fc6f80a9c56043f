package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.testsupport.Seeds;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clusters of up to 16 nodes with an active view that holds all members, judged by what their listeners get. */
@Tag("long")
@Tag("seeds")
class MeshSimTests implements SimProtocols.Listener {

    private static final HyParViewConfig MESH =
            HyParViewConfig.builder().activeSize(24).build();

    /** An announcement may wait until the origin's closed port is noticed, and a graft follows 500 ms later. */
    private static final Duration ONE_GRAFT = ofSeconds(1);

    private record Delivery(int node, int hops) {}

    /** By the number of the broadcast. */
    private final List<List<Delivery>> deliveries = new ArrayList<>();

    static LongStream seeds() {
        Long seed = Long.getLong("sim.seed");
        return seed == null ? LongStream.range(0, Seeds.count(4)) : LongStream.of(seed);
    }

    @Override
    public void delivered(int node, Broadcast broadcast, int hops) {
        deliveries.get(broadcast.payload().getInt(0)).add(new Delivery(node, hops));
    }

    /** Starts that many nodes at once. The others are for rollouts. */
    private SimCluster start(int size, HyParViewConfig config, long seed) {
        SimCluster cluster = SimCluster.of(3 * size)
                .seed(seed)
                .config(config)
                .icmp(seed % 2 == 0)
                .times(SimTimes.DEFAULT.withLatency(1, 5))
                .fullStack(SimSettings.DEFAULT);
        cluster.protocols().listen(this);
        return cluster.contactsAre(range(0, size)).start(range(0, size)).settle(ofSeconds(15));
    }

    private static int sizeFor(long seed) {
        return 16 - (int) (3 * seed % 10);
    }

    private List<Delivery> publish(SimCluster cluster, int origin) {
        byte[] number = ByteBuffer.allocate(4).putInt(deliveries.size()).array();
        List<Delivery> received = new ArrayList<>();
        deliveries.add(received);
        cluster.protocols().publish(origin, "prices", number);
        return received;
    }

    private static void assertReachedOnce(List<Delivery> received, List<Integer> nodes) {
        assertThat(received).extracting(Delivery::node).containsAll(nodes).doesNotHaveDuplicates();
    }

    private void assertOneHop(SimCluster cluster) {
        for (int origin : cluster.up()) {
            List<Delivery> received = publish(cluster, origin);
            cluster.settle(ofMillis(10));
            assertReachedOnce(received, cluster.up());
            assertThat(received).allMatch(delivery -> delivery.node() == origin || delivery.hops() == 1);
        }
    }

    /** Changes the members amid broadcasts, which must reach all nodes that run before and after the change. */
    private void amidBroadcasts(SimCluster cluster, Runnable change) {
        List<Integer> staying = new ArrayList<>(cluster.up());
        int first = deliveries.size();
        List<Integer> origins = new ArrayList<>(staying);
        origins.forEach(origin -> publish(cluster, origin));
        cluster.contactsAre(SimCluster::up).settle(ofMillis(2));
        change.run();
        for (int i = 0; i < 10; i++) {
            cluster.settle(ofMillis(5));
            origins.removeIf(origin -> !cluster.isUp(origin) || cluster.hasLeft(origin));
            publish(cluster, origins.get(i % origins.size()));
        }
        cluster.settle(ofSeconds(3));
        staying.retainAll(cluster.up());
        deliveries.subList(first, deliveries.size()).forEach(received -> assertReachedOnce(received, staying));
    }

    /** As a Deployment does: starts some nodes with new names, and stops as many. */
    private void replaceAll(SimCluster cluster, int surge) {
        int size = cluster.up().size();
        int end = cluster.up().get(0) + size;
        for (int next = end - size; next < end; next += surge) {
            int from = next;
            int to = Math.min(next + surge, end);
            amidBroadcasts(cluster, () -> cluster.start(range(from + size, to + size)));
            amidBroadcasts(cluster, () -> cluster.stop(range(from, to)));
        }
    }

    /** As a StatefulSet does. */
    private void restartAll(SimCluster cluster) {
        for (int index : cluster.up()) {
            amidBroadcasts(cluster, () -> cluster.stop(node(index)));
            amidBroadcasts(cluster, () -> cluster.start(node(index)));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void meshFormsInTheRolloutOfTheSettingAndAfterTheNextOne(long seed) {
        SimCluster cluster = start(sizeFor(seed), HyParViewConfig.DEFAULT, seed).config(MESH);

        for (int rollout = 0; rollout < 2; rollout++) {
            if (seed % 3 == 2) {
                restartAll(cluster);
            } else {
                replaceAll(cluster, seed % 3 == 0 ? 4 : 1);
            }
            assertOneHop(cluster);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void meshFormsAgainAfterARolloutThatOverfillsTheViews(long seed) {
        SimCluster cluster = start(16, MESH, seed);
        assertOneHop(cluster);

        replaceAll(cluster, 16);

        assertOneHop(cluster.settle(ofSeconds(60)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void meshFormsAgainAfterACrashAndAPartition(long seed) {
        SimCluster cluster = start(sizeFor(seed), MESH, seed);

        assertOneHop(cluster.crash(range(0, 2)).settle(ofSeconds(20)));
        assertOneHop(cluster.start(range(0, 2)).settle(ofSeconds(5)));
        assertOneHop(cluster.partition(range(0, 3)).settle(ofSeconds(60)).heal().settle(ofSeconds(60)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void broadcastAmongTenTakesNineCopiesAndUnderTwoAnnouncements(long seed) {
        SimCluster cluster = start(10, MESH, seed);
        cluster.protocols().measure(false);

        for (int i = 0; i < 400; i++) {
            assertReachedOnce(publish(cluster, 0), cluster.settle(ofMillis(25)).up());
        }

        assertThat(cluster.protocols().messages(SimProtocols.Kind.PUSH)).isEqualTo(9 * 400);
        assertThat(cluster.protocols().messages(SimProtocols.Kind.IHAVE)).isLessThan(2 * 400);
    }

    /** From now on, what node 0 sends reaches node 1, does not reach node 2, and reaches each other node by chance. */
    private static void cutSomeLinksOfTheFirst(SimCluster cluster, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        double share = random.nextDouble();
        IntStream.range(2, cluster.up().size())
                .filter(index -> index == 2 || random.nextDouble() < share)
                .forEach(index -> cluster.loss(node(0), node(index), 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void broadcastWhoseLinksBreakReachesAllAfterOneGraft(long seed) {
        SimCluster cluster = start(sizeFor(seed), MESH, seed);
        cutSomeLinksOfTheFirst(cluster, seed);

        List<Delivery> received = publish(cluster, 0);

        assertReachedOnce(received, cluster.settle(ofMillis(850)).up());
        assertReachedOnce(received, cluster.settle(ofSeconds(5)).up());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void broadcastWhoseSenderDiesHalfWayReachesTheRestAfterOneGraft(long seed) {
        SimCluster cluster = start(sizeFor(seed), MESH, seed);
        cutSomeLinksOfTheFirst(cluster, seed);

        List<Delivery> received = publish(cluster, 0);
        cluster.settle(ofMillis(10)).crash(node(0));

        assertThat(received).extracting(Delivery::node).contains(1).doesNotContain(2);
        assertReachedOnce(received, cluster.settle(ONE_GRAFT).up());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void writeAndEvictionWhoseSenderDiesHalfWayReachTheRestAfterOneGraft(long seed) {
        SimCluster cluster = start(sizeFor(seed), MESH, seed);
        CacheWorkload caches = new CacheWorkload(cluster);
        cluster.up().forEach(caches::start);
        cluster.settle(ofSeconds(5)).up().forEach(index -> caches.read(index, "tea"));
        cutSomeLinksOfTheFirst(cluster, seed);

        caches.write(0, "tea");
        SimMaps.map(cluster, 0, "prices").put("tea", "250");
        cluster.settle(ofMillis(10)).crash(node(0));

        assertThat(caches.outdated()).isNotEmpty();
        cluster.settle(ONE_GRAFT);
        assertThat(caches.outdated()).isEmpty();
        assertThat(cluster.up())
                .allMatch(index -> SimMaps.map(cluster, index, "prices").size() == 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void broadcastThatOneSurvivorHasReachesTheRestWhenHalfTheNodesDie(long seed) {
        SimCluster cluster = start(10, MESH, seed).loss(node(0), range(2, 10), 1);

        List<Delivery> received = publish(cluster, 0);
        cluster.settle(ofMillis(10)).crash(node(0, 2, 3, 4, 5));

        assertReachedOnce(received, cluster.settle(ofMillis(2_600)).up());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void broadcastReachesTheRestWhenItsOnlyHolderStops(long seed) {
        SimCluster cluster = start(10, MESH, seed).loss(node(0), range(2, 10), 1);
        List<Delivery> received = publish(cluster, 0);

        cluster.settle(ofMillis(10)).crash(node(0, 2)).settle(ofSeconds(1)).stop(node(1));

        assertReachedOnce(received, cluster.settle(ofSeconds(5)).up());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void broadcastReachesANodeThatHasOneLinkLeft(long seed) {
        SimCluster cluster = start(10, MESH, seed).loss(range(0, 8), node(8), 1);

        assertReachedOnce(publish(cluster, 0), cluster.settle(ofMillis(2_600)).up());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void broadcastsArriveOnceWhilePacketsAreLostAndLinksReplaced(long seed) {
        SimCluster cluster = start(sizeFor(seed), MESH, seed).loss(0.1);

        for (int i = 0; i < 100; i++) {
            publish(cluster, i % sizeFor(seed));
            cluster.replaceLinks(0.02).settle(ofMillis(25));
        }

        cluster.settle(ofSeconds(5));
        deliveries.forEach(received -> assertReachedOnce(received, cluster.up()));
    }
}
