package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.protocol.handshake.RevocationCheck;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the links to revoked peers. For new links the handshake checks that. On the loop. */
public final class RevocationEnforcer {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.access.Barrier");

    private final NodeId self;
    private final RevocationCheck revoked;
    private final TrustStore trust;
    private final LinkTable links;

    /** Checks those links. */
    public RevocationEnforcer(NodeId self, RevocationCheck revoked, TrustStore trust, LinkTable links) {
        this.self = self;
        this.revoked = revoked;
        this.trust = trust;
        this.links = links;
    }

    /** Why there must be no link to a node; empty if it is not revoked, or its name is not known. */
    public Optional<DialFailure> check(@Nullable NodeId node) {
        return node != null && isRevoked(node) ? Optional.of(failure(node)) : Optional.empty();
    }

    /** It is enough to check the pinned key: a link was made with that key, or with one that was not proved. */
    private boolean isRevoked(NodeId node) {
        return revoked.isNodeRevoked(node)
                || trust.find(node)
                        .filter(pin -> revoked.isKeyRevoked(pin.publicKey()))
                        .isPresent();
    }

    /** A node is revoked from now on: ends every link to it, and to every peer whose key is revoked with it. */
    public void onRevoked(NodeId node) {
        if (node.equals(self)) {
            log.atWarn()
                    .addKeyValue("node", self)
                    .log("{} has been revoked: it keeps running, but nodes that accept the revocation refuse it", self);
        }
        Set<NodeId> toEvict = new HashSet<>();
        if (isRevoked(node)) {
            toEvict.add(node);
        }
        links.links().stream().map(Link::peer).filter(this::isRevoked).forEach(toEvict::add);
        toEvict.forEach(links::evict);
    }

    private static DialFailure failure(NodeId node) {
        return new DialFailure(
                DialFailure.Kind.AUTHENTICATION, AuthFailure.REVOKED, node + " is revoked on this node", false, null);
    }
}
