package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.protocol.replica.StateNotice;

/** Another node has got the seat of an election in which this node takes part, or no other node has it any more. */
public record HeldElsewhere(String group, boolean held) implements StateNotice {}
