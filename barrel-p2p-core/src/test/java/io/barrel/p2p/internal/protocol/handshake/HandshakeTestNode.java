package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.MemoryTrustStore;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.TrustMode;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A node that takes part in handshakes of tests; change its fields before a handshake begins. */
public final class HandshakeTestNode {

    public static final long NOW = 1_800_000_000_000L;

    final NodeId id;
    final RepeatableSecureRandom random;
    final MemoryTrustStore trust = new MemoryTrustStore();
    RevocationCheck revoked = new NoRevocations();
    NodeIdentity identity;
    byte[] certificate;
    AuthConfig config;
    Session session;
    long clock = NOW;

    HandshakeTestNode(String name) {
        this.id = NodeId.of(name);
        this.random = new RepeatableSecureRandom(name.hashCode());
        this.identity = NodeIdentity.generate(random);
        this.certificate = ("certificate of " + name).getBytes(StandardCharsets.UTF_8);
        this.config = config(true, TrustMode.TOFU, "secret", List.of());
        session("test", 64, 1, 1);
    }

    HandshakeTestNode strict() {
        config = config(true, TrustMode.STRICT, "secret", List.of());
        return this;
    }

    HandshakeTestNode authOff() {
        config = config(false, TrustMode.TOFU, "secret", List.of());
        return this;
    }

    HandshakeTestNode cookieOnly(String... patterns) {
        config = config(true, TrustMode.TOFU, "secret", List.of(patterns));
        return this;
    }

    HandshakeTestNode cookie(String cookie) {
        config = config(config.enabled(), config.trustMode(), cookie, config.cookieOnlyNodes());
        return this;
    }

    HandshakeTestNode previousCookies(String... cookies) {
        config = AuthConfig.builder()
                .maxPins(config.maxPins())
                .cookie(config.cookie())
                .previousCookies(Stream.of(cookies).map(Cookie::of).toList())
                .build();
        return this;
    }

    HandshakeTestNode pins(HandshakeTestNode other) {
        trust.pin(other.id, other.identity.publicKey(), Pin.Source.OPERATOR);
        return this;
    }

    HandshakeTestNode session(String clusterName, int ringSize, int protocolMin, int protocolMax) {
        session = new Session(
                protocolMin,
                protocolMax,
                List.of(Session.MESH),
                new PeerAddress("10.0.0.1", 9100),
                7,
                0,
                ringSize,
                clusterName,
                Map.of("zone", "a"),
                null,
                false,
                null);
        return this;
    }

    HandshakeFactory handshakes() {
        return new HandshakeFactory(config, id, () -> identity, () -> session, peer -> null, trust, revoked, random);
    }

    private static AuthConfig config(boolean enabled, TrustMode mode, String cookie, List<String> cookieOnly) {
        return AuthConfig.builder()
                .enabled(enabled)
                .trustMode(mode)
                .cookieOnlyNodes(cookieOnly)
                .maxPins(16)
                .cookie(Cookie.of(cookie))
                .build();
    }
}
