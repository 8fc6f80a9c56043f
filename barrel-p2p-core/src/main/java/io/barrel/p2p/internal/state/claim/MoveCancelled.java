package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.protocol.replica.StateNotice;

/** A seat that was {@link SeatNotice.Releasing} belongs on this node again, because the other candidate is gone. */
public record MoveCancelled(String group, int seat, Fence fence) implements StateNotice {}
