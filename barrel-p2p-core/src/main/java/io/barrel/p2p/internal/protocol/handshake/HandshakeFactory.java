package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.base.framing.NodeRegistration;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.wire.NodeId;
import java.security.SecureRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the handshakes of one node. Identity and session are read once per handshake, at its creation, so a rotated
 * key is used from the next one on. Confined to the node's loop.
 */
public final class HandshakeFactory implements Handshake.Factory {

    private final AuthConfig config;
    private final NodeId self;
    private final Supplier<NodeIdentity> identity;
    private final Supplier<Session> localSession;
    private final Function<NodeId, @Nullable NodeRegistration> registration;
    private final TrustStore trust;
    private final RevocationCheck revoked;
    private final SecureRandom random;
    private final CookieOnlyNodes cookieOnlyNodes;
    private final CookieKeyring cookies;

    /**
     * Handshakes of the node {@code self}.
     *
     * @param identity its key now; must not block
     * @param localSession how it describes itself now; must not block; {@code replaces} is filled in per connection
     * @param registration what it tells a peer of its database; must not block
     * @param trust read while a peer is authenticated, and notes which peers were seen; a handshake never writes pins
     * @param revoked nodes and keys that are refused whatever the trust store says
     * @param random source of nonces
     */
    public HandshakeFactory(
            AuthConfig config,
            NodeId self,
            Supplier<NodeIdentity> identity,
            Supplier<Session> localSession,
            Function<NodeId, @Nullable NodeRegistration> registration,
            TrustStore trust,
            RevocationCheck revoked,
            SecureRandom random) {
        this.config = config;
        this.self = self;
        this.identity = identity;
        this.localSession = localSession;
        this.registration = registration;
        this.trust = trust;
        this.revoked = revoked;
        this.random = random;
        this.cookieOnlyNodes = new CookieOnlyNodes(config.cookieOnlyNodes());
        this.cookies = new CookieKeyring(config);
    }

    @Override
    public void onPeerStopped(NodeId peer) {
        cookies.onPeerStopped(peer);
    }

    @Override
    public Handshake create(HandshakeParameters connection, Consumer<HandshakeOutput> outputs) {
        return new HandshakeMachine(
                new LocalAuthContext(
                        config,
                        cookieOnlyNodes,
                        cookies,
                        self,
                        identity.get(),
                        localSession.get(),
                        registration,
                        trust,
                        revoked,
                        random),
                connection,
                outputs);
    }
}
