package io.barrel.p2p.internal.state.keyed;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;

/** What a {@link KeyedMachine} uses of its node. On the loop. No method calls the machine before it returns. */
public interface KeyedPorts {

    /** Whether the roster shows a member as dead. */
    boolean isDead(NodeId node);

    /** Whether a term lies in the future, so that a wrong clock has made it. */
    boolean isAhead(long term);

    /** The time of day, in milliseconds since 1970. */
    long wallMillis();

    /** Sends a payload after all earlier ones to that node. Answered by {@link KeyedMachine#onSent}. */
    void send(NodeId to, ByteBuffer payload);

    /** Gives up the claim to a seat, unless that has ended already. */
    void decline(int seat, Fence fence);

    /** As {@link #decline}, and the next claim of this node exceeds the recorded fence. */
    void refused(int seat, Fence fence, Fence recorded);
}
