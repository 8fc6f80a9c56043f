package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.NodeJoined;
import io.barrel.p2p.event.NodeLeft;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.membership.JoinException;
import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole nodes over real QUIC on loopback. */
class ClusterTests extends LocalNodesTest {

    @Test
    void twoNodesBecomeActivePeersAndIdentifyThemselves() {
        LocalNode a = start("a");
        LocalNode b = start("b", to(a));

        awaitFullMesh(a, b);

        await().untilAsserted(() -> {
            assertThat(a.events).contains(new PeerUp(b.name), new NodeJoined(b.name));
            assertThat(b.events).contains(new PeerUp(a.name), new NodeJoined(a.name));
        });
        assertThat(info(a).state()).isEqualTo(NodeState.JOINED);
        assertThat(a.p2p.connections()).singleElement().satisfies(connection -> {
            assertThat(connection.peer()).isEqualTo(b.name);
            assertThat(connection.active()).isTrue();
            assertThat(connection.dialled()).isFalse();
            assertThat(connection.assurance()).isEqualTo(Assurance.IDENTITY);
            assertThat(connection.incarnation()).isEqualTo(info(b).incarnation());
        });
        assertThat(a.p2p.trustStore().find(b.name).orElseThrow().publicKey().fingerprint())
                .isEqualTo(info(b).fingerprint());
        assertThat(b.p2p.trustStore().find(a.name).orElseThrow().publicKey().fingerprint())
                .isEqualTo(info(a).fingerprint());
        assertThat(a.p2p.authentication().orElseThrow().incoming().ok()).isEqualTo(1);
        assertThat(b.p2p.authentication().orElseThrow().outgoing().ok()).isEqualTo(1);
    }

    @Test
    void nodeWithoutContactsIsALoneSeed() {
        LocalNode a = start("a");

        await().untilAsserted(() -> assertThat(info(a).state()).isEqualTo(NodeState.ALONE));
        assertThat(info(a).version()).matches("\\d+\\.\\d+\\.\\d+.*");
    }

    @Test
    void nodesThatShareADirectoryFindEachOther() {
        UnaryOperator<BarrelP2pConfig.Builder> shared =
                builder -> builder.discovery(List.of(new FileDiscovery(base.resolve("discovery"))));
        LocalNode a = start("a", shared);
        LocalNode b = start("b", shared);
        LocalNode c = start("c", shared);

        awaitFullMesh(a, b, c);
    }

    @Test
    void leaverIsSeenAsGracefulAndTakesNoProposalUntilItJoinsAgain() throws Exception {
        LocalNode a = start("a");
        LocalNode b = start("b", to(a));
        LocalNode c = start("c", to(a));
        awaitFullMesh(a, b, c);

        c.p2p.leave().toCompletableFuture().get(30, TimeUnit.SECONDS);

        // The stage does not wait for a peer that is paused for a second.
        await().untilAsserted(() -> {
            assertThat(a.activePeers()).containsExactly(b.name);
            assertThat(b.activePeers()).containsExactly(a.name);
            assertThat(a.events).contains(new PeerDown(c.name, DownReason.GRACEFUL));
            assertThat(b.events).contains(new PeerDown(c.name, DownReason.GRACEFUL));
            assertThat(c.events)
                    .contains(
                            new PeerDown(a.name, DownReason.SHUTDOWN),
                            new PeerDown(b.name, DownReason.SHUTDOWN),
                            new NodeLeft());
        });
        assertThat(info(c).state()).isEqualTo(NodeState.LEFT);
        assertThat(a.p2p.membership().join(c.contact()).toCompletableFuture())
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .withCauseInstanceOf(JoinException.class)
                .withMessageContaining("refused");

        c.p2p.membership().join(a.contact()).toCompletableFuture().get(30, TimeUnit.SECONDS);

        awaitFullMesh(a, b, c);
    }

    @Test
    void dependentStageOfAJoinOrALeaveMayWaitForTheNode() {
        LocalNode a = start("a");
        LocalNode b = start("b", to(a));
        awaitFullMesh(a, b);

        CompletableFuture<Void> published = b.p2p.leave()
                .thenApply(left -> b.p2p.membership().join(a.contact()).toCompletableFuture())
                .thenApply(joining -> joining.thenApply(joined -> b.p2p.gossip()
                        .publish("news", ByteBuffer.allocate(1))
                        .toCompletableFuture()
                        .join()))
                .thenApply(CompletableFuture::join)
                .toCompletableFuture();

        assertThat(published).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void stoppedNodeIsGracefulAndItsNextStartIsANewerIncarnationWithTheSameKey() {
        LocalNode a = start("a");
        LocalNode b = start("b", to(a));
        awaitFullMesh(a, b);
        NodeInfo before = info(b);

        b.p2p.stop();

        assertThat(b.p2p.node()).isEmpty();
        await().untilAsserted(() -> assertThat(a.events).contains(new PeerDown(b.name, DownReason.GRACEFUL)));
        assertThat(a.activePeers()).isEmpty();
        await().untilAsserted(() -> assertThat(info(a).state()).isEqualTo(NodeState.ALONE));
        b.p2p.start();
        awaitFullMesh(a, b);
        assertThat(info(b).fingerprint()).isEqualTo(before.fingerprint());
        assertThat(info(b).incarnation()).isGreaterThan(before.incarnation());
    }

    @Test
    @Tag("long")
    void nodesThatJoinEachOtherAtTheSameMomentShareOneLink() {
        for (int round = 0; round < 5; round++) {
            LocalNode a = start("a" + round);
            LocalNode b = start("b" + round);
            var there = a.p2p.membership().join(b.contact()).toCompletableFuture();
            var back = b.p2p.membership().join(a.contact()).toCompletableFuture();

            assertThat(there).succeedsWithin(Duration.ofSeconds(30));
            assertThat(back).succeedsWithin(Duration.ofSeconds(30));
            awaitFullMesh(a, b);
            await().untilAsserted(() -> {
                assertThat(a.p2p.transport().links()).isEqualTo(1);
                assertThat(b.p2p.transport().links()).isEqualTo(1);
            });
        }
    }

    @Test
    @Tag("long")
    @Tag("extended")
    void eightExplicitJoinsStayWithinTheBound() {
        LocalNode hub = start("hub");
        for (int i = 0; i < 8; i++) {
            LocalNode other = start("n" + i);
            assertThat(hub.p2p.membership().join(other.contact()).toCompletableFuture())
                    .succeedsWithin(Duration.ofSeconds(30));
            assertThat(hub.views().active()).hasSizeLessThanOrEqualTo(LocalNode.QUICK.activeSize());
        }
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> ViewAssertions.assertSound(nodes));
    }

    @Test
    @Tag("long")
    void joinThroughNobodyFailsAndNamesTheContact() {
        LocalNode a = start("a");

        assertThat(a.p2p.membership().join("127.0.0.1:9").toCompletableFuture())
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .withCauseInstanceOf(JoinException.class)
                .withMessageContaining("127.0.0.1:9");
    }

    @Test
    void joinThatIsInFlightWhenTheNodeStopsFails() {
        LocalNode a = start("a");
        var join = a.p2p.membership().join("127.0.0.1:9").toCompletableFuture();

        a.p2p.stop();

        assertThat(join)
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .withCauseInstanceOf(JoinException.class)
                .withMessageContaining("stopped");
        assertThat(a.p2p.membership().join("127.0.0.1:9").toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("has stopped");
    }

    @Test
    void joinsInFlightAreBounded() {
        LocalNode a = start("a");
        List<CompletableFuture<?>> joins = new ArrayList<>();
        for (int i = 0; i < 65; i++) {
            joins.add(a.p2p.membership().join("127.0.0.1:9").toCompletableFuture());
        }

        assertThat(joins.get(64))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("try again later");
        assertThat(joins.subList(0, 64)).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void secondNodeOnADataDirectoryIsRefused() {
        start("a");
        LocalNode twin = new LocalNode(base, "a", UnaryOperator.identity());

        assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(twin::start)
                .satisfies(e -> assertThat(e.kind()).isEqualTo(NodeStartException.Kind.DATA_DIRECTORY_LOCKED));
    }

    @Test
    void takenPortIsNamedAndReleasesTheDirectory() {
        LocalNode a = start("a");
        int port = info(a).self().address().port();
        LocalNode b = new LocalNode(base, "b", builder -> builder.listenPort(port));

        assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(b::start)
                .withMessageContaining(String.valueOf(port))
                .satisfies(e -> assertThat(e.kind()).isEqualTo(NodeStartException.Kind.BIND_FAILED));
        start("b");
    }

    @Test
    void nodeOfAnotherClusterIsRefused() {
        LocalNode a = start("a");
        LocalNode b = start("b", builder -> to(a).apply(builder).clusterName("other"));

        await().untilAsserted(() ->
                assertThat(b.p2p.authentication().orElseThrow().failures()).containsKey(AuthFailure.CLUSTER_MISMATCH));
        assertThat(a.activePeers()).isEmpty();
        assertThat(a.p2p.trustStore().pins()).isEmpty();
    }

    private static NodeInfo info(LocalNode node) {
        return node.p2p.node().orElseThrow();
    }

    private static void awaitFullMesh(LocalNode... mesh) {
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
            for (LocalNode node : mesh) {
                Set<NodeId> others = new HashSet<>();
                for (LocalNode other : mesh) {
                    others.add(other.name);
                }
                others.remove(node.name);
                assertThat(node.activePeers()).isEqualTo(others);
            }
        });
    }
}
