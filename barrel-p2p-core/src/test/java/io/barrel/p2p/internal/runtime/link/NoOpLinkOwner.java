package io.barrel.p2p.internal.runtime.link;

import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;

/** A link table owner that ignores all callbacks. */
public final class NoOpLinkOwner implements LinkTable.Owner {

    @Override
    public void dial(DialRequest request) {}

    @Override
    public void linked(Peer peer) {}

    @Override
    public void relinked(Peer peer) {}

    @Override
    public void replaced(Peer peer) {}

    @Override
    public void unlinked(NodeId peer, LinkEnd end, boolean refused) {}

    @Override
    public void connectFailed(NodeId peer, DialFailure failure) {}
}
