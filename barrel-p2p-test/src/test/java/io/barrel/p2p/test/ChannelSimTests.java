package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.gossip.Broadcast;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Broadcasts in clusters with the default active view, judged by what their listeners get. */
@Tag("long")
@Tag("seeds")
class ChannelSimTests implements SimProtocols.Listener {

    private static final int LARGE = 20_000;

    private record Delivery(int node, int hops) {}

    /** By the number of the broadcast. */
    private final List<List<Delivery>> deliveries = new ArrayList<>();
    /** The numbers of the broadcasts that each node has got, in that order. */
    private final Map<Integer, List<Integer>> numbers = new HashMap<>();

    static Stream<Arguments> small() {
        return seedsOf(7, 16);
    }

    static Stream<Arguments> smallAndLarge() {
        return seedsOf(7, 16, 17);
    }

    private static Stream<Arguments> seedsOf(Integer... sizes) {
        return Stream.of(sizes).flatMap(size -> MeshSimTests.seeds().mapToObj(seed -> Arguments.of(size, seed)));
    }

    @Override
    public void delivered(int node, Broadcast broadcast, int hops) {
        int number = broadcast.payload().getInt(0);
        deliveries.get(number).add(new Delivery(node, hops));
        numbers.computeIfAbsent(node, first -> new ArrayList<>()).add(number);
    }

    /** Starts that many nodes, and lets them rest. The others are for churn. */
    private SimCluster start(int size, long seed) {
        SimCluster cluster = SimCluster.of(2 * size)
                .seed(seed)
                .icmp(seed % 2 == 0)
                .times(SimTimes.DEFAULT.withLatency(1, 5))
                .fullStack(SimSettings.DEFAULT);
        cluster.protocols().listen(this);
        return cluster.contactsAre(range(0, size)).start(range(0, size)).settle(ofSeconds(150));
    }

    private List<Delivery> publish(SimCluster cluster, int origin, int bytes) {
        byte[] payload = ByteBuffer.allocate(bytes).putInt(deliveries.size()).array();
        List<Delivery> received = new ArrayList<>();
        deliveries.add(received);
        cluster.protocols().publish(origin, "prices", payload);
        return received;
    }

    /** Publishes at 40 a second, and returns the deliveries of the last broadcast after 100 ms. */
    private List<Delivery> publishSeries(SimCluster cluster, int origin, int count) {
        IntStream.range(1, count).forEach(number -> {
            publish(cluster, origin, 4);
            cluster.settle(ofMillis(25));
        });
        List<Delivery> last = publish(cluster, origin, 4);
        cluster.settle(ofMillis(100));
        return last;
    }

    private static void assertReachedOnce(List<Delivery> received, List<Integer> nodes) {
        assertThat(received).extracting(Delivery::node).containsAll(nodes).doesNotHaveDuplicates();
    }

    private static int maxHops(List<Delivery> received) {
        return received.stream().skip(1).mapToInt(Delivery::hops).max().orElseThrow();
    }

    private static int notANeighbour(SimCluster cluster) {
        return cluster.up().stream()
                .filter(peer -> peer != 0 && !cluster.hasActive(0, peer))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("smallAndLarge")
    void broadcastsTakeOneHopUpToSixteenMembers(int size, long seed) {
        SimCluster cluster = start(size, seed);
        for (int origin : cluster.up()) {
            List<Delivery> last = publishSeries(cluster, origin, 5);

            assertThat(maxHops(last) == 1).isEqualTo(size <= 16);
            assertThat(cluster.views(origin).active()).hasSizeLessThanOrEqualTo(5);
        }
        cluster.settle(ofSeconds(3));
        deliveries.forEach(received -> assertReachedOnce(received, cluster.up()));
    }

    @ParameterizedTest
    @MethodSource("small")
    void mapWritesAndEvictionsTakeOneHop(int size, long seed) {
        SimCluster cluster = start(size, seed);
        CacheWorkload caches = new CacheWorkload(cluster);
        cluster.up().forEach(caches::start);
        for (int round = 0; round < 3; round++) {
            cluster.settle(ofSeconds(5)).up().forEach(index -> caches.read(index, "tea"));
            caches.write(0, "tea");
            SimMaps.map(cluster, 1, "prices").put("tea " + round, "250");
        }
        cluster.settle(ofMillis(5));

        assertThat(caches.outdated()).isEmpty();
        assertThat(cluster.up())
                .allMatch(index -> SimMaps.map(cluster, index, "prices").size() == 3);
    }

    @ParameterizedTest
    @MethodSource("small")
    void changesOfRouteKeepTheOrder(int size, long seed) {
        SimCluster cluster = start(size, seed);
        // A tree whose cycles are pruned needs no repair, which could reorder broadcasts.
        IntStream.range(0, 10).forEach(number -> {
            publish(cluster, 0, LARGE);
            cluster.settle(ofMillis(300));
        });
        cluster.settle(ofSeconds(3));
        SplittableRandom random = new SplittableRandom(seed);
        for (int burst = 0; burst < 6; burst++) {
            for (int number = 0; number < 200; number++) {
                publish(cluster, 0, number > 100 && random.nextInt(20) == 0 ? LARGE : 4);
                cluster.settle(ofMillis(random.nextInt(2)));
            }
            cluster.settle(ofMillis(random.nextInt(3_000)));
        }
        cluster.settle(ofSeconds(3));

        assertThat(numbers.values())
                .hasSize(size)
                .allSatisfy(got -> assertThat(got).hasSameSizeAs(deliveries).isSorted());
        assertThat(deliveries).map(received -> maxHops(received) == 1).contains(true, false);
    }

    @ParameterizedTest
    @MethodSource("small")
    void channelThatDoesNotAcknowledgeIsReplacedByTheTree(int size, long seed) {
        SimCluster cluster = start(size, seed);
        assertThat(maxHops(publishSeries(cluster, 0, 5))).isOne();
        int cut = notANeighbour(cluster);
        cluster.loss(node(0), node(cut), 1).loss(node(cut), node(0), 1);

        assertReachedOnce(publishSeries(cluster, 0, 20), cluster.up());

        cluster.heal();
        assertThat(maxHops(publishSeries(cluster, 0, 800))).isOne();
        deliveries.forEach(received -> assertReachedOnce(received, cluster.up()));
    }

    @ParameterizedTest
    @MethodSource("small")
    void broadcastWhoseSenderDiesHalfWayReachesTheRest(int size, long seed) {
        SimCluster cluster = start(size, seed);
        publishSeries(cluster, 0, 5);
        List<Delivery> received = publish(cluster.loss(node(0), range(2, size), 1), 0, 4);
        cluster.settle(ofMillis(10)).crash(node(0));
        assertThat(received).extracting(Delivery::node).containsExactly(0, 1);

        assertReachedOnce(received, cluster.settle(ofSeconds(3)).up());
    }

    @ParameterizedTest
    @MethodSource("smallAndLarge")
    void broadcastsArriveOnceWhilePacketsAreLostAndLinksReplaced(int size, long seed) {
        SimCluster cluster = start(size, seed).loss(0.1);
        for (int number = 0; number < 300; number++) {
            publish(cluster, number % size, 4);
            cluster.replaceLinks(0.005).settle(ofMillis(25));
        }
        cluster.settle(ofSeconds(5));

        deliveries.forEach(received -> assertReachedOnce(received, cluster.up()));
    }

    @ParameterizedTest
    @MethodSource("smallAndLarge")
    void broadcastsArriveOnceOnEachSideOfAPartitionAndAfterIt(int size, long seed) {
        SimCluster cluster = start(size, seed);
        publishSeries(cluster, 0, 5);
        publishSeries(cluster.partition(range(size - 2, size)), 0, 800);
        List<Integer> majority = cluster.up().subList(0, size - 2);
        cluster.settle(ofSeconds(3));
        deliveries.forEach(received -> assertReachedOnce(received, majority));

        List<Delivery> last = publishSeries(cluster.heal().settle(ofSeconds(60)), 0, 20);

        assertReachedOnce(last, cluster.settle(ofSeconds(3)).up());
        assertThat(maxHops(last) == 1).isEqualTo(size <= 16);
    }

    @ParameterizedTest
    @MethodSource("smallAndLarge")
    void broadcastsArriveOnceWhileMembersAreReplaced(int size, long seed) {
        SimCluster cluster = start(size, seed);
        for (int old = 1; old < size; old++) {
            List<Integer> staying = new ArrayList<>(cluster.up());
            int first = deliveries.size();
            publishSeries(cluster, 0, 5);
            publishSeries(cluster.contactsAre(SimCluster::up).start(node(size + old)), 0, 20);
            publishSeries(old % 3 == 0 ? cluster.crash(node(old)) : cluster.stop(node(old)), 0, 20);
            staying.retainAll(cluster.settle(ofSeconds(10)).up());

            deliveries.subList(first, deliveries.size()).forEach(received -> assertReachedOnce(received, staying));
        }
    }
}
