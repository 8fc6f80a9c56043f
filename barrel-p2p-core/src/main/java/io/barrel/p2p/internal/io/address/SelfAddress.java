package io.barrel.p2p.internal.io.address;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;

/**
 * The address that a node advertises. It may change while the node runs, unless it was configured. The loop writes its
 * volatile fields, and any thread reads them.
 */
public final class SelfAddress {

    private final boolean configured;
    private volatile Peer self;
    private volatile boolean dialBack;

    /**
     * Starts with that address.
     *
     * @param self the node, with its current address
     * @param configured whether it comes from the configuration, and so stays
     */
    public SelfAddress(Peer self, boolean configured) {
        this.self = self;
        this.configured = configured;
    }

    /** The node, with its current address. */
    public Peer self() {
        return self;
    }

    /** Whether peers that this node dials are asked to dial it, because it does not know whether they can. */
    public boolean wantsDialBack() {
        return dialBack;
    }

    boolean isConfigured() {
        return configured;
    }

    void setDialBack(boolean now) {
        dialBack = now;
    }

    /** The node is reached at another host from now on, at the same port. */
    PeerAddress moveTo(String host) {
        NodeId node = self.node();
        PeerAddress address = new PeerAddress(host, self.address().port());
        self = new Peer(node, address);
        return address;
    }
}
