package io.barrel.p2p.access;

import io.barrel.p2p.security.Revoked;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.transport.DialFailure;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.LinkTable;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the links to revoked peers. For new links the handshake checks that. On the loop. */
public final class Barrier {

    private static final Logger log = LoggerFactory.getLogger(Barrier.class);

    private final NodeId self;
    private final Revoked revoked;
    private final TrustStore trust;
    private final LinkTable links;

    /** Checks those links. */
    public Barrier(NodeId self, Revoked revoked, TrustStore trust, LinkTable links) {
        this.self = self;
        this.revoked = revoked;
        this.trust = trust;
        this.links = links;
    }

    /** Why there must be no link to a node; empty if it is not revoked, or its name is not known. */
    public Optional<DialFailure> against(@Nullable NodeId node) {
        return node != null && isBarred(node) ? Optional.of(failure(node)) : Optional.empty();
    }

    /** It is enough to check the pinned key: a link was made with that key, or with one that was not proved. */
    private boolean isBarred(NodeId node) {
        return revoked.node(node)
                || trust.find(node).filter(pin -> revoked.key(pin.publicKey())).isPresent();
    }

    /** A node is revoked from now on: ends every link to it, and to every peer whose key is revoked with it. */
    public void close(NodeId node) {
        if (node.equals(self)) {
            log.atWarn()
                    .addKeyValue("node", self)
                    .log("{} has been revoked: it keeps running, but nodes that accept the revocation refuse it", self);
        }
        Set<NodeId> barred = new HashSet<>();
        if (isBarred(node)) {
            barred.add(node);
        }
        links.links().stream().map(Link::peer).filter(this::isBarred).forEach(barred::add);
        barred.forEach(links::expel);
    }

    private static DialFailure failure(NodeId node) {
        return new DialFailure(
                DialFailure.Kind.AUTHENTICATION, AuthFailure.REVOKED, node + " is revoked on this node", false);
    }
}
