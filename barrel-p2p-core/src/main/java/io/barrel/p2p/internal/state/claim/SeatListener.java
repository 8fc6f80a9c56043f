package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;

/**
 * Receives the seats of a group that this node gets and loses, in order. Called on the loop: must not block or run
 * application code.
 */
public interface SeatListener {

    /** This node gets a seat once it has the lease. {@link #onGranted} or {@link #onLost} follows. */
    default void onChosen(int seat, Fence fence) {}

    /** This node has a seat. */
    void onGranted(int seat, Fence fence);

    /** Another node is to have a seat. The application finishes with it, then reports it as released. */
    default void onReleasing(int seat, Fence fence) {}

    /** A seat that was to move stays on this node, unless the application releases it all the same. */
    default void onMoveCancelled(int seat, Fence fence) {}

    /** Another node has got the seat of an election, or no other node has it any more. */
    default void onHeldElsewhere(boolean held) {}

    /** This node no longer has a seat. */
    void onLost(int seat, Fence fence, LossReason reason);
}
