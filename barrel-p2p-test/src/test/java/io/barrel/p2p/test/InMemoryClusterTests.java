package io.barrel.p2p.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamHandler;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InMemoryClusterTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void nodesFindEachOtherInLittleVirtualTime() {
        try (InMemoryCluster cluster = cluster(3)) {
            cluster.awaitConnected();

            assertThat(cluster.now()).isLessThan(Duration.ofSeconds(10));
            assertThat(cluster.node(0).p2p().node().orElseThrow().state()).isEqualTo(NodeState.JOINED);
            assertThat(cluster.node(0).p2p().connections()).isNotEmpty();
            assertThat(cluster.node(0).p2p().trustStore().find(name(2))).isPresent();
        }
    }

    @Test
    void nothingHappensUnlessTimeAdvances() {
        try (InMemoryCluster cluster = cluster(2)) {
            assertThat(cluster.events()).isEmpty();
            assertThat(cluster.now()).isZero();

            cluster.advance(MINUTE);

            assertThat(cluster.now()).isEqualTo(MINUTE);
            assertThat(cluster.events())
                    .extracting(ClusterEvent::event)
                    .contains(new PeerUp(name(1)), new PeerUp(name(2)));
        }
    }

    @Test
    void futuresOfNodesCompleteWhileTimePasses() {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.awaitConnected();
            CompletableFuture<Views> left = cluster.node(1).p2p().leave().toCompletableFuture();
            assertThat(left).isNotDone();

            cluster.advanceUntil(left::isDone, MINUTE);

            assertThat(cluster.node(1).p2p().node().orElseThrow().state()).isEqualTo(NodeState.LEFT);
            cluster.advance(Duration.ofSeconds(1));
            assertThat(cluster.node(0).events()).contains(new PeerDown(name(2), DownReason.GRACEFUL));

            CompletableFuture<Views> joined = cluster.node(1)
                    .p2p()
                    .membership()
                    .join(cluster.node(0).contact())
                    .toCompletableFuture();
            cluster.advanceUntil(joined::isDone, MINUTE);
            assertThat(joined)
                    .isCompletedWithValueMatching(views -> views.active().size() == 1);
        }
    }

    @Test
    void handlerIsCalledBackWhileItWaits() {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.awaitConnected();
            for (int i = 0; i < 2; i++) {
                Messaging messaging = cluster.node(i).p2p().messaging();
                messaging.handle("rally", message -> {
                    int rest = message.payload().get();
                    if (rest == 0) {
                        return CompletableFuture.completedFuture(message.payload());
                    }
                    CompletableFuture<ByteBuffer> reply = request(messaging, message.from(), rest - 1);
                    cluster.advanceUntil(reply::isDone, MINUTE);
                    return reply;
                });
            }

            CompletableFuture<ByteBuffer> rally = request(cluster.node(0).p2p().messaging(), name(2), 2);
            cluster.advanceUntil(rally::isDone, MINUTE);

            assertThat(rally).isCompletedWithValue(ByteBuffer.allocate(1));
            assertThat(cluster.now()).isLessThan(MINUTE);
        }
    }

    /** The nodes announce in their sessions that they support such frames. */
    @Test
    void messagesThatAreSentTogetherShareFrames() {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.awaitConnected();
            List<Integer> delivered = new ArrayList<>();
            cluster.node(1)
                    .p2p()
                    .messaging()
                    .handle(
                            "numbers",
                            MessageHandler.consuming(
                                    message -> delivered.add(message.payload().getInt())));
            BarrelP2p sender = cluster.node(0).p2p();
            long before = framesSent(sender);

            List<CompletableFuture<Void>> sent = IntStream.range(0, 500)
                    .mapToObj(i -> sender.messaging()
                            .send(
                                    name(2),
                                    "numbers",
                                    ByteBuffer.allocate(Integer.BYTES).putInt(0, i))
                            .toCompletableFuture())
                    .toList();
            cluster.advanceUntil(
                    () -> delivered.size() == 500 && sent.stream().allMatch(CompletableFuture::isDone), MINUTE);

            assertThat(delivered).isEqualTo(IntStream.range(0, 500).boxed().toList());
            assertThat(framesSent(sender) - before).isLessThan(50);
        }
    }

    private static long framesSent(BarrelP2p node) {
        return node.connections().stream()
                .mapToLong(connection -> connection.statistics().framesSent())
                .sum();
    }

    private static CompletableFuture<ByteBuffer> request(Messaging messaging, NodeId node, int rest) {
        return messaging
                .request(node, "rally", ByteBuffer.allocate(1).put(0, (byte) rest), Duration.ofSeconds(50))
                .toCompletableFuture();
    }

    @Test
    void streamsCarryBytesWhileTheTestWaits() throws IOException {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.awaitConnected();
            cluster.node(1)
                    .p2p()
                    .streams()
                    .accept(
                            "echo",
                            StreamHandler.asynchronous(
                                    stream -> stream.received().subscribe(stream.sender())));

            try (PeerStream stream = cluster.node(0)
                    .p2p()
                    .streams()
                    .open(name(2), "echo")
                    .toCompletableFuture()
                    .join()) {
                stream.output().write(new byte[300_000]);
                stream.output().close();

                assertThat(stream.input().readAllBytes()).hasSize(300_000);
            }
            assertThat(cluster.now()).isLessThan(MINUTE);
        }
    }

    @Test
    @Tag("long")
    @Tag("extended")
    void sameSeedGivesTheSameRunAndAnotherSeedAnother() {
        List<ClusterEvent> first = eventfulRun(42);

        assertThat(eventfulRun(42)).isEqualTo(first);
        assertThat(first).hasSizeGreaterThan(20);
        assertThat(eventfulRun(43)).isNotEqualTo(first);
    }

    private static List<ClusterEvent> eventfulRun(long seed) {
        try (InMemoryCluster cluster = TestCluster.builder(8).seed(seed).inMemory()) {
            cluster.awaitConnected();
            cluster.loss(0.1);
            cluster.partition(cluster.node(0), cluster.node(1), cluster.node(2));
            cluster.advance(Duration.ofSeconds(30));
            cluster.heal();
            cluster.crash(cluster.node(3));
            cluster.pause(cluster.node(4));
            cluster.advance(Duration.ofSeconds(20));
            cluster.resume(cluster.node(4));
            cluster.restart(cluster.node(3));
            cluster.add();
            cluster.advance(Duration.ofMinutes(3));
            assertThat(cluster.isConnected()).isTrue();
            return cluster.events();
        }
    }

    @Test
    @Tag("long")
    void partitionedSidesLoseEachOtherAndReconnect() {
        try (InMemoryCluster cluster = cluster(4)) {
            cluster.awaitConnected();
            cluster.advance(MINUTE);

            cluster.partition(cluster.node(0), cluster.node(1));
            cluster.advance(Duration.ofSeconds(10));
            assertThat(cluster.node(0).activePeers()).containsExactly(name(2));
            assertThat(cluster.node(3).activePeers()).containsExactly(name(3));

            cluster.heal();
            cluster.advance(Duration.ofMinutes(5));
            assertThat(cluster.isConnected()).isTrue();
        }
    }

    @Test
    void crashedPeerIsKnownDownInAboutTwoSeconds() {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.awaitConnected();
            cluster.advance(MINUTE);
            Duration before = cluster.now();

            cluster.crash(cluster.node(1));
            cluster.advanceUntil(() -> cluster.node(0).activePeers().isEmpty(), MINUTE);

            assertThat(cluster.now().minus(before)).isBetween(Duration.ofMillis(1_000), Duration.ofMillis(2_600));
            cluster.advance(Duration.ofMillis(1));
            assertThat(cluster.node(0).events()).contains(new PeerDown(name(2), DownReason.NODEDOWN));
            // It sends nothing more: its only event is that it met its peer.
            assertThat(cluster.node(1).events()).hasSize(3);
        }
    }

    @Test
    void restartedNodeIsTheSameInANewIncarnation() {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.awaitConnected();
            var before = cluster.node(1).p2p().node().orElseThrow();

            cluster.crash(cluster.node(1));
            assertThat(cluster.node(1).p2p().node()).isEmpty();
            cluster.restart(cluster.node(1));
            cluster.awaitConnected();

            var after = cluster.node(1).p2p().node().orElseThrow();
            assertThat(after.fingerprint()).isEqualTo(before.fingerprint());
            assertThat(after.incarnation()).isGreaterThan(before.incarnation());
        }
    }

    @Test
    void stoppedNodeIsSeenToLeaveGracefully() {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.awaitConnected();

            cluster.stop(cluster.node(1));
            cluster.advance(Duration.ofMillis(100));

            assertThat(cluster.node(1).state()).isEqualTo(TestNode.State.STOPPED);
            assertThat(cluster.node(0).events()).contains(new PeerDown(name(2), DownReason.GRACEFUL));
        }
    }

    @Test
    void removedNodeLeavesPermanentlyAndOthersJoinWithoutIt() {
        try (InMemoryCluster cluster = cluster(3)) {
            cluster.awaitConnected();

            cluster.remove(cluster.node(0));
            cluster.advance(Duration.ofSeconds(1));
            assertThat(cluster.nodes()).extracting(TestNode::name).containsExactly(name(2), name(3));
            assertThat(cluster.node(0).events()).contains(new PeerDown(name(1), DownReason.GRACEFUL));

            assertThat(cluster.add().name()).isEqualTo(name(4));
            cluster.awaitConnected();
        }
    }

    @Test
    void pausedNodeIsPresumedLostAndJoinsAgainWhenItResumes() {
        try (InMemoryCluster cluster = cluster(3)) {
            cluster.awaitConnected();
            cluster.advance(MINUTE);
            TestNode paused = cluster.node(2);
            int known = paused.events().size();

            cluster.pause(paused);
            cluster.advance(Duration.ofSeconds(30));
            assertThat(cluster.node(0).activePeers()).containsExactly(name(2));
            assertThat(paused.events()).hasSize(known);

            cluster.resume(paused);
            cluster.advanceUntil(() -> cluster.node(0).activePeers().contains(paused.name()), Duration.ofMinutes(5));
        }
    }

    @Test
    void shortPauseCostsNobodyAPeer() {
        try (InMemoryCluster cluster = cluster(3)) {
            cluster.awaitConnected();
            cluster.advance(MINUTE);

            cluster.pause(cluster.node(1));
            cluster.advance(Duration.ofSeconds(1));
            cluster.resume(cluster.node(1));
            cluster.advance(MINUTE);

            assertThat(cluster.events()).noneMatch(event -> event.event() instanceof PeerDown);
        }
    }

    @Test
    void linkWithAOneWayPartitionIsLostAtBothEnds() {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.awaitConnected();

            cluster.cut(cluster.node(0), cluster.node(1));
            cluster.advance(Duration.ofSeconds(10));

            assertThat(cluster.node(0).activePeers()).isEmpty();
            assertThat(cluster.node(1).activePeers()).isEmpty();
            cluster.heal();
            cluster.advanceUntil(cluster::isConnected, Duration.ofMinutes(5));
        }
    }

    @Test
    void tenPercentOfLossCostsNobodyAPeer() {
        try (InMemoryCluster cluster = cluster(3)) {
            cluster.awaitConnected();

            cluster.loss(0.1);
            cluster.advance(Duration.ofMinutes(10));

            assertThat(cluster.events()).noneMatch(event -> event.event() instanceof PeerDown);
        }
    }

    @Test
    void slowNetworkShowsInTheRoundTripTimes() {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.latency(Duration.ofMillis(40), Duration.ofMillis(40));
            cluster.awaitConnected();
            cluster.advance(MINUTE);

            assertThat(cluster.node(0).p2p().connections())
                    .allSatisfy(connection -> assertThat(connection.statistics().rttNanos())
                            .isEqualTo(Duration.ofMillis(80).toNanos()));
            assertThat(cluster.node(0).p2p().paths().all().toCompletableFuture().join())
                    .singleElement()
                    .returns(cluster.node(1).name(), PeerPath::node)
                    .returns(Duration.ofMillis(80), PeerPath::roundTrip);
        }
    }

    @Test
    void linkInMemoryMovesThoughThereAreNoPorts() {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.awaitConnected();

            assertThat(cluster.node(0)
                            .p2p()
                            .paths()
                            .migrate(cluster.node(1).name(), Duration.ofSeconds(1))
                            .toCompletableFuture()
                            .join())
                    .returns(cluster.node(1).name(), PeerPath::node)
                    .returns(0, PeerPath::localPort);
        }
    }

    @Test
    @Tag("long")
    @Tag("extended")
    void thirtyNodesBecomeOneOverlay() {
        try (InMemoryCluster cluster = cluster(30)) {
            cluster.awaitConnected();
        }
    }

    @Test
    void conditionThatDoesNotComeTrueNamesTheSeed() {
        try (InMemoryCluster cluster = TestCluster.builder(1).seed(77).inMemory()) {
            assertThatThrownBy(() -> cluster.await(() -> false, MINUTE))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("-Dp2p.test.seed=77")
                    .hasMessageContaining("n1@test");
        }
    }

    @Test
    void seedComesFromTheSystemPropertyUnlessItIsGiven() {
        String before = System.getProperty(ClusterBuilder.SEED_PROPERTY);
        System.setProperty(ClusterBuilder.SEED_PROPERTY, "4711");
        try (InMemoryCluster any = TestCluster.inMemory(1);
                InMemoryCluster given = TestCluster.builder(1).seed(5).inMemory()) {
            assertThat(any.seed()).isEqualTo(4711);
            assertThat(given.seed()).isEqualTo(5);
        } finally {
            if (before == null) {
                System.clearProperty(ClusterBuilder.SEED_PROPERTY);
            } else {
                System.setProperty(ClusterBuilder.SEED_PROPERTY, before);
            }
        }
    }

    @Test
    void timePassesWhileTheTestWaitsForANode() throws Exception {
        try (InMemoryCluster cluster = cluster(2)) {
            cluster.awaitConnected();
            TestNode asking = cluster.node(0);
            TestNode asked = cluster.node(1);
            asked.p2p()
                    .services()
                    .register("echo", Map.of(), message -> CompletableFuture.completedFuture(message.payload()));
            cluster.advance(Duration.ofSeconds(1));

            CompletionStage<ByteBuffer> reply = asking.p2p().services().call("echo", UTF_8.encode("hello"), MINUTE);
            assertThat(reply.thenApply(bytes -> UTF_8.decode(bytes).toString())
                            .toCompletableFuture()
                            .join())
                    .isEqualTo("hello");

            cluster.pause(asked);
            CompletableFuture<ByteBuffer> late = asking.p2p()
                    .messaging()
                    .request(asked.name(), "nothing", UTF_8.encode("hello"), MINUTE)
                    .toCompletableFuture();
            assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> late.get(1, TimeUnit.SECONDS));
            assertThatExceptionOfType(ExecutionException.class).isThrownBy(late::get);
        }
    }

    @Test
    void anotherThreadIsRefused() {
        try (InMemoryCluster cluster = cluster(1)) {
            CompletableFuture<Void> elsewhere = new CompletableFuture<>();
            Thread thread = new Thread(() -> {
                try {
                    cluster.advance(MINUTE);
                    elsewhere.complete(null);
                } catch (IllegalStateException e) {
                    elsewhere.completeExceptionally(e);
                }
            });
            thread.start();

            assertThat(elsewhere)
                    .failsWithin(Duration.ofSeconds(10))
                    .withThrowableThat()
                    .withMessageContaining("Only the thread of the test");
        }
    }

    /** A different seed only on request: a build must not fail by bad luck. */
    private static InMemoryCluster cluster(int nodes) {
        return TestCluster.builder(nodes)
                .seed(Long.getLong(ClusterBuilder.SEED_PROPERTY, 1))
                .inMemory();
    }

    private static NodeId name(int number) {
        return NodeId.of("n" + number + "@test");
    }
}
