package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.NodeId;

/** Which nodes and keys are revoked. Safe for use by any thread; never blocks. */
public interface RevocationCheck {

    /** Whether that name is revoked, whatever key it presents. */
    boolean isNodeRevoked(NodeId node);

    /** Whether that key is revoked, whatever name it is presented for. */
    boolean isKeyRevoked(PublicKey key);
}
