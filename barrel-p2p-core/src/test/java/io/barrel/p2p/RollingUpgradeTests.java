package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static io.barrel.testsupport.Utf8.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.event.AuthenticationFailed;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.base.proto.MessagingProto;
import io.barrel.p2p.internal.runtime.engine.Version;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.node.PatientNodes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes of this version and of a later one in one cluster, over real QUIC. The later one speaks a version more, claims
 * an ability nobody knows, and says things of its own: a protocol, kinds of messages and fields that this version does
 * not know.
 */
class RollingUpgradeTests {

    private static final int NODES = 3;
    private static final int LATER = Version.protocol() + 1;

    /** A protocol that is not there yet; and in each that is, the link's own too, a message of a kind that is not. */
    private static final List<Frame> FRAMES_OF_LATER = framesOfLater();

    @TempDir
    Path base;

    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(Node::close);
    }

    @Test
    @Tag("long")
    void clusterIsUpgradedNodeByNodeAndWorksAtEveryStep() {
        for (int i = 0; i < NODES; i++) {
            nodes.add(new Node("node" + i, null));
        }
        awaitWorking();
        for (int i = 0; i < NODES; i++) {
            nodes.get(i).close();
            nodes.set(i, new Node("node" + i, new Versions(Version.protocol(), LATER)));
            awaitWorking();
            nodes.get(i).sendWhatOnlyLaterVersionsKnow();
            awaitWorking();
        }
        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.failures).isEmpty();
            assertThat(node.losses).isEmpty();
        });
    }

    @Test
    void releaseAfterTheNextIsRefused() {
        nodes.add(new Node("old", null));
        nodes.add(new Node("new", new Versions(LATER, LATER + 1)));

        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(nodes.get(0).failures)
                        .isNotEmpty()
                        .allMatch(failure -> failure.reason() == AuthFailure.UNSUPPORTED_VERSION));
        assertThat(nodes.get(0).p2p.roster().count(MemberStatus.ALIVE)).isEqualTo(1);
    }

    /** Everybody knows everybody, a broadcast of each reaches all, and each is answered by each. */
    private void awaitWorking() {
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> nodes.stream()
                        .allMatch(node ->
                                node.isNeighbourOfOthers() && node.p2p.roster().count(MemberStatus.ALIVE) == NODES));
        for (Node from : nodes) {
            String update = from.name + " " + from.received.size();
            from.p2p.gossip().publish("news", bytes(update));
            await().atMost(AWAIT_TIMEOUT).until(() -> nodes.stream().allMatch(node -> node.received.contains(update)));
            for (Node to : nodes) {
                assertThat(from.p2p.messaging().request(to.name, "echo", bytes(update), AWAIT_TIMEOUT))
                        .succeedsWithin(AWAIT_TIMEOUT)
                        .isEqualTo(bytes(update));
            }
        }
    }

    private static List<Frame> framesOfLater() {
        ByteBuffer message = ByteBuffer.wrap(NewerVersionAuthenticator.FIELD_OF_LATER.toByteArray());
        ByteBuffer behindLength = behindLength(message);
        ByteBuffer gossip = ByteBuffer.allocate(Long.BYTES + behindLength.remaining())
                .putLong(0)
                .put(behindLength.duplicate())
                .flip();
        ByteBuffer laterFrame = behindLength(ByteBuffer.wrap(MessagingProto.MessageHeader.newBuilder()
                .setKindValue(99)
                .build()
                .toByteArray()));
        return List.of(
                new Frame(Protocols.LINK, message),
                new Frame(Protocols.MEMBERSHIP, message),
                new Frame(Protocols.GOSSIP, gossip),
                new Frame(Protocols.REPLICA, message),
                new Frame(Protocols.MESSAGE, laterFrame),
                new Frame(Protocols.RELAY, behindLength),
                new Frame(Protocols.STREAM + 1, message));
    }

    private static ByteBuffer behindLength(ByteBuffer header) {
        return ByteBuffer.allocate(Short.BYTES + header.remaining())
                .putShort((short) header.remaining())
                .put(header.duplicate())
                .flip();
    }

    /** The versions a node claims to speak. */
    private record Versions(int min, int max) {}

    private final class Node implements AutoCloseable {

        final NodeId name;
        final BarrelP2p p2p;
        final Set<String> received = ConcurrentHashMap.newKeySet();
        final List<AuthenticationFailed> failures = new CopyOnWriteArrayList<>();
        final List<PeerDown> losses = new CopyOnWriteArrayList<>();
        private final ByzantineRuntime runtime;

        Node(String host, @Nullable Versions versions) {
            name = NodeId.of(host + "@test");
            runtime = versions == null
                    ? new ByzantineRuntime()
                    : new ByzantineRuntime(node -> new NewerVersionAuthenticator(node, versions.min(), versions.max()));
            p2p = BarrelP2p.create(
                    PatientNodes.builder()
                            .nodeName(name)
                            .dataDir(base.resolve(host))
                            .membership(LocalNode.QUICK)
                            .contactNodes(nodes.stream()
                                    .filter(node -> !node.name.equals(name))
                                    .map(Node::contact)
                                    .toList())
                            .build(),
                    runtime);
            p2p.subscribe(event -> {
                if (event instanceof AuthenticationFailed failed) {
                    failures.add(failed);
                } else if (event instanceof PeerDown down && down.reason() == DownReason.NODEDOWN) {
                    losses.add(down);
                }
            });
            p2p.gossip()
                    .subscribe(
                            "news",
                            broadcast -> received.add(StandardCharsets.UTF_8
                                    .decode(broadcast.payload())
                                    .toString()));
            p2p.messaging().handle("echo", MessageHandler.replying(message -> message.payload()));
            p2p.start();
        }

        String contact() {
            return p2p.node().orElseThrow().self().address().toString();
        }

        /** A broadcast goes to neighbours; one of this node now reaches all others. */
        boolean isNeighbourOfOthers() {
            return p2p.membership().views().active().size() == NODES - 1
                    && nodes.stream().filter(node -> node != this).allMatch(node -> runtime.isLinked(node.name));
        }

        void sendWhatOnlyLaterVersionsKnow() {
            List<Node> others = nodes.stream().filter(node -> node != this).toList();
            FRAMES_OF_LATER.forEach(frame -> others.forEach(node -> runtime.send(node.name, frame)));
        }

        @Override
        public void close() {
            p2p.close();
        }
    }
}
