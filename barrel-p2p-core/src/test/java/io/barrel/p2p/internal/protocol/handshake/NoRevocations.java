package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.NodeId;

/** Revokes no node and no key. */
public final class NoRevocations implements RevocationCheck {

    @Override
    public boolean isNodeRevoked(NodeId node) {
        return false;
    }

    @Override
    public boolean isKeyRevoked(PublicKey key) {
        return false;
    }
}
