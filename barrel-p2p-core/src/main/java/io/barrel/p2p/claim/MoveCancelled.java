package io.barrel.p2p.claim;

import io.barrel.p2p.replica.PartNotice;

/** A seat that was {@link SeatNotice.Releasing} belongs on this node again, because the other candidate is gone. */
record MoveCancelled(String group, int seat, Fence fence) implements PartNotice {}
