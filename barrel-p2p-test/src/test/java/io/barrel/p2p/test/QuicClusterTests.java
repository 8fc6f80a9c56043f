package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.membership.HyParViewConfig.Optimize;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.test.udp.Direction;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.node.PatientNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Tag("extended")
@Tag("real-nodes")
class QuicClusterTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The defaults with periods short enough for a test. */
    static final HyParViewConfig QUICK = new HyParViewConfig(
            5,
            30,
            6,
            3,
            8,
            Duration.ofSeconds(1),
            5,
            Duration.ofMillis(100),
            Duration.ofMinutes(5),
            Duration.ofSeconds(5),
            Duration.ofMinutes(5),
            Duration.ofSeconds(1),
            Optimize.NONE);

    /** For the faults that a link must survive, and whose tests wait for its keep-alives or its loss. */
    private static final LinkConfig TOLERANT =
            LinkConfig.builder().idleTimeout(Duration.ofSeconds(5)).build();

    @Test
    void nodesFindEachOtherThroughTheirProxies() {
        try (QuicCluster cluster = patient(3)) {
            cluster.awaitConnected();

            long through = cluster.nodes().stream()
                    .mapToLong(node ->
                            cluster.proxy(node).counts(Direction.TO_TARGET).forwarded())
                    .sum();
            assertThat(through).isPositive();
            assertThat(cluster.node(0)
                            .p2p()
                            .node()
                            .orElseThrow()
                            .self()
                            .address()
                            .port())
                    .isEqualTo(cluster.proxy(cluster.node(0)).address().getPort());
        }
    }

    @Test
    void applicationFromOutsideIsPartOfTheOverlay(@TempDir Path data) {
        NodeId name = NodeId.of("application@outside");
        try (QuicCluster cluster = patient(2);
                BarrelP2p application = BarrelP2p.create(PatientNodes.builder()
                        .nodeName(name)
                        .dataDir(data)
                        .contactNodes(cluster.contacts())
                        .auth(PatientNodes.auth()
                                .cookie(Cookie.of(TestCluster.COOKIE))
                                .build())
                        .build())) {
            application.start();
            cluster.await(
                    () -> cluster.nodes().stream()
                            .allMatch(node -> node.activePeers().contains(name)),
                    TIMEOUT);

            cluster.awaitConnected();

            cluster.stop(cluster.node(1));
            cluster.awaitConnected();
            cluster.await(() -> cluster.node(0).activePeers().equals(Set.of(name)), TIMEOUT);
        }
    }

    @Test
    void partitionedSidesLoseEachOtherAndReconnect() {
        try (QuicCluster cluster = cluster(3)) {
            cluster.awaitConnected();
            TestNode alone = cluster.node(2);

            cluster.partition(alone);
            cluster.await(() -> alone.activePeers().isEmpty() && !isPeer(cluster.node(0), alone), TIMEOUT);
            cluster.await(() -> isPeer(cluster.node(0), cluster.node(1)), TIMEOUT);
            cluster.heal();

            cluster.awaitConnected();
        }
    }

    @Test
    void linkWithAOneWayPartitionIsLostAtBothEnds() {
        try (QuicCluster cluster = cluster(2)) {
            cluster.awaitConnected();

            cluster.cut(cluster.node(0), cluster.node(1));

            cluster.await(
                    () -> cluster.node(0).activePeers().isEmpty()
                            && cluster.node(1).activePeers().isEmpty(),
                    TIMEOUT);
        }
    }

    @Test
    void pausedNodeIsSilentAndRejoinsWhenResumed() {
        try (QuicCluster cluster = tolerant(2)) {
            cluster.awaitConnected();
            TestNode paused = cluster.node(1);
            cluster.await(() -> paused.events().size() == 3, TIMEOUT);

            cluster.pause(paused);
            cluster.await(() -> cluster.node(0).activePeers().isEmpty(), TIMEOUT);
            assertThat(paused.activePeers()).containsExactly(cluster.node(0).name());
            assertThat(paused.events()).hasSize(3);
            cluster.resume(paused);

            cluster.await(() -> isPeer(cluster.node(0), paused) && isPeer(paused, cluster.node(0)), TIMEOUT);
        }
    }

    @Test
    void crashedNodeIsSilentAndKeepsItsIdentityOnRestart() {
        try (QuicCluster cluster = cluster(2)) {
            cluster.awaitConnected();
            TestNode crashing = cluster.node(1);
            String fingerprint = crashing.p2p().node().orElseThrow().fingerprint();

            cluster.crash(crashing);
            cluster.await(
                    () -> cluster.node(0).events().contains(new PeerDown(crashing.name(), DownReason.NODEDOWN)),
                    TIMEOUT);
            assertThat(crashing.events()).noneMatch(event -> event instanceof PeerDown);
            cluster.restart(crashing);
            cluster.awaitConnected();

            assertThat(crashing.p2p().node().orElseThrow().fingerprint()).isEqualTo(fingerprint);
        }
    }

    @Test
    void stoppedNodeIsSeenToLeaveGracefully() {
        try (QuicCluster cluster = patient(2)) {
            cluster.awaitConnected();

            cluster.stop(cluster.node(1));

            PeerDown graceful = new PeerDown(cluster.node(1).name(), DownReason.GRACEFUL);
            cluster.await(() -> cluster.node(0).events().contains(graceful), TIMEOUT);
        }
    }

    @Test
    void eightOfTenThatStopTogetherAreSeenToLeaveByTheOthers() {
        try (QuicCluster cluster = patient(10)) {
            cluster.await(
                    () -> cluster.nodes().stream().allMatch(node -> count(node, MemberStatus.ALIVE) == 10), TIMEOUT);

            // Each with a thread of its own: to stop blocks until the farewell is over.
            CompletableFuture<?>[] stops = cluster.nodes().subList(2, 10).stream()
                    .map(node -> CompletableFuture.runAsync(() -> cluster.stop(node), task -> new Thread(task).start()))
                    .toArray(CompletableFuture<?>[]::new);
            CompletableFuture.allOf(stops).join();

            List<TestNode> staying = cluster.nodes().subList(0, 2);
            cluster.await(() -> staying.stream().allMatch(node -> count(node, MemberStatus.LEFT) == 8), TIMEOUT);
        }
    }

    private static int count(TestNode node, MemberStatus status) {
        return node.p2p().roster().count(status);
    }

    @Test
    void tenPercentOfLossCostsNobodyAPeer() {
        try (QuicCluster cluster = tolerant(2)) {
            cluster.awaitConnected();
            cluster.loss(0.1);
            long before = forwarded(cluster);

            cluster.await(() -> forwarded(cluster) > before + 20, TIMEOUT);

            assertThat(cluster.events()).noneMatch(event -> event.event() instanceof PeerDown);
        }
    }

    @Test
    void linkSurvivesTheRebindingOfItsNat() {
        try (QuicCluster cluster = tolerant(2)) {
            cluster.awaitConnected();
            cluster.await(() -> cluster.nodes().stream().allMatch(QuicClusterTests::isSettled), TIMEOUT);
            List<Instant> links = links(cluster);

            cluster.nodes().forEach(node -> cluster.proxy(node).rebind());
            long then = forwarded(cluster);
            cluster.await(() -> forwarded(cluster) > then + 20, TIMEOUT);

            assertThat(links(cluster)).isEqualTo(links);
            assertThat(cluster.events()).noneMatch(event -> event.event() instanceof PeerDown);
        }
    }

    /** One link, and no other is being made. */
    private static boolean isSettled(TestNode node) {
        TransportStatistics transport = node.p2p().transport();
        return transport.links() == 1 && transport.pendingHandshakes() == 0 && transport.dials() == 0;
    }

    /** Since when the links of the nodes are up. */
    private static List<Instant> links(QuicCluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.p2p().connections().stream())
                .map(connection -> connection.statistics().since())
                .toList();
    }

    private static long forwarded(QuicCluster cluster) {
        return cluster.nodes().stream()
                .mapToLong(
                        node -> cluster.proxy(node).counts(Direction.TO_CLIENT).forwarded())
                .sum();
    }

    private static boolean isPeer(TestNode node, TestNode peer) {
        return node.activePeers().contains(peer.name());
    }

    private static QuicCluster cluster(int nodes) {
        return TestCluster.builder(nodes)
                .configure((node, index) -> node.membership(QUICK))
                .quic();
    }

    private static QuicCluster patient(int nodes) {
        return TestCluster.builder(nodes)
                .configure((node, index) ->
                        PatientNodes.configure(node, TestCluster.COOKIE).membership(QUICK))
                .quic();
    }

    private static QuicCluster tolerant(int nodes) {
        return TestCluster.builder(nodes)
                .configure((node, index) -> node.membership(QUICK).link(TOLERANT))
                .quic();
    }
}
