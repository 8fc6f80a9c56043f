package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.protocol.replica.StateNotice;

/** A local seat change. Each seat is chosen if it needs a lease, then granted, then perhaps releasing, then lost. */
public sealed interface SeatNotice extends StateNotice {

    /** The name of the group. */
    String group();

    /** The seat, counted from 0. */
    int seat();

    /** The fence with which this node has the seat, or had it. */
    Fence fence();

    /** This node is to have the seat once it has the lease, and then sends {@link ClaimCommand.Leased}. */
    record Chosen(String group, int seat, Fence fence) implements SeatNotice {}

    /** This node may do the work from now on. */
    record Granted(String group, int seat, Fence fence) implements SeatNotice {}

    /** Another node is to have the seat. The application finishes, then sends {@link ClaimCommand.ReleasedAll}. */
    record Releasing(String group, int seat, Fence fence) implements SeatNotice {}

    /** This node no longer has the seat. */
    record Lost(String group, int seat, Fence fence, LossReason reason) implements SeatNotice {}
}
