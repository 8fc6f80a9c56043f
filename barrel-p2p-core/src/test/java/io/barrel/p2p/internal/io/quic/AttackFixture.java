package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.LocalNode;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.internal.io.keys.FileTrustStore;
import io.barrel.p2p.internal.protocol.handshake.HandshakeFactory;
import io.barrel.p2p.internal.protocol.handshake.NoRevocations;
import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.node.PatientNodes;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Live nodes of one cluster, their attackers, and the assertions that hold for every attack. */
final class AttackFixture implements AutoCloseable {

    static final Cookie COOKIE = Cookie.of("only-we-know");

    private final Path base;
    private final LogLines lines = LogLines.of("io.barrel.p2p.transport.quic.HandshakeLog");
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final Map<String, NodeIdentity> identities = new HashMap<>();

    AttackFixture(Path base) {
        this.base = base;
    }

    /** A started node. */
    LocalNode node(String name, Duration budget, PeerAddress... contacts) {
        return node(name, budget, UnaryOperator.identity(), contacts);
    }

    LocalNode node(
            String name, Duration budget, UnaryOperator<BarrelP2pConfig.Builder> adjust, PeerAddress... contacts) {
        List<String> addresses = Stream.of(contacts).map(PeerAddress::toString).toList();
        LocalNode node = new LocalNode(
                base, name, builder -> adjust.apply(builder.auth(auth(budget)).contactNodes(addresses)));
        closers.push(node::close);
        return node.start();
    }

    LocalNode node(String name, PeerAddress... contacts) {
        return node(name, PatientNodes.TIMEOUT, contacts);
    }

    static PeerAddress address(LocalNode node) {
        return node.p2p.node().orElseThrow().self().address();
    }

    static Path directory(LocalNode node) {
        return node.p2p.node().orElseThrow().dataDir();
    }

    RawPeer attacker() {
        return attacker(TestCertificate.fresh());
    }

    RawPeer attacker(TestCertificate certificates) {
        RawPeer attacker = new RawPeer(certificates);
        closers.push(attacker::close);
        return attacker;
    }

    UdpRelay relay(PeerAddress to, UdpRelay.Loss loss) {
        UdpRelay relay = new UdpRelay(to, loss);
        closers.push(relay::close);
        return relay;
    }

    /** Genuine handshakes of somebody with an identity of his own, the same each time, who knows the cookie. */
    HandshakeFactory handshakes(String name) {
        NodeIdentity identity = identities.computeIfAbsent(name, unused -> NodeIdentity.generate(new SecureRandom()));
        return handshakes(name, identity, COOKIE);
    }

    /** Genuine handshakes of a node with that identity and that cookie. */
    HandshakeFactory handshakes(String name, NodeIdentity identity, Cookie cookie) {
        BarrelP2pConfig defaults = BarrelP2pConfig.builder().build();
        Session session = new Session(
                1,
                1,
                List.of(Session.MESH),
                new PeerAddress("127.0.0.1", 9),
                1,
                0,
                defaults.ringSize(),
                defaults.clusterName(),
                Map.of(),
                null,
                false,
                null);
        return new HandshakeFactory(
                auth(PatientNodes.TIMEOUT, cookie),
                NodeId.of(name + "@test"),
                () -> identity,
                () -> session,
                peer -> null,
                FileTrustStore.open(base.resolve(name + "-trusts"), 16, Clock.systemUTC()),
                new NoRevocations(),
                new SecureRandom());
    }

    private static AuthConfig auth(Duration budget) {
        return auth(budget, COOKIE);
    }

    private static AuthConfig auth(Duration budget, Cookie cookie) {
        return AuthConfig.builder().handshakeTimeout(budget).cookie(cookie).build();
    }

    /** Waits until the node has refused that often for that reason, in its status, its metric and its log. */
    void awaitRefusals(LocalNode node, AuthFailure reason, long atLeast) {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        node.p2p.metrics().bindTo(meters);
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
            assertThat(failures(node).getOrDefault(reason, 0L)).isGreaterThanOrEqualTo(atLeast);
            assertThat(meters.get("barrel.p2p.dist.auth.failures")
                            .tag("reason", reason.word())
                            .functionCounter()
                            .count())
                    .isGreaterThanOrEqualTo((double) atLeast);
            // Clock skew is reported for all peers together.
            if (reason != AuthFailure.TIMESTAMP_SKEW) {
                assertThat(warnings()).anyMatch(line -> line.contains("reason=" + reason.word()));
            }
        });
    }

    static Map<AuthFailure, Long> failures(LocalNode node) {
        return node.p2p.authentication().orElseThrow().failures();
    }

    List<String> warnings() {
        return lines.at(Level.WARN);
    }

    List<String> debugLines() {
        return lines.at(Level.DEBUG);
    }

    /** The attack has brought neither link nor pin, and nothing pending stays behind. */
    static void assertUntouched(LocalNode node) {
        assertThat(node.p2p.trustStore().pins()).isEmpty();
        assertThat(node.p2p.connections()).isEmpty();
        assertThat(node.activePeers()).isEmpty();
    }

    /** An honest node still gets in. */
    void assertServes(LocalNode node) {
        LocalNode friend = node("friend", address(node));
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(node.activePeers()).contains(friend.name));
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
        lines.close();
    }
}
