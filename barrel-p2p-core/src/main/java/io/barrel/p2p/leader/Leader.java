package io.barrel.p2p.leader;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.wire.NodeId;

/** The leader of an election, according to one node. */
public final class Leader {

    private final String election;
    private final Fence fence;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public Leader(String election, Fence fence) {
        this.election = election;
        this.fence = fence;
    }

    /** The name of the election. */
    public String election() {
        return election;
    }

    /** The node that leads. */
    public NodeId node() {
        return fence.holder();
    }

    /** The fencing token, which distinguishes this leader from those before and after it. */
    public Fence fence() {
        return fence;
    }

    @Override
    public String toString() {
        return node() + " leads " + election;
    }
}
