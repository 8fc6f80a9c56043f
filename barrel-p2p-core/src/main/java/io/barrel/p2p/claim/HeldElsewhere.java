package io.barrel.p2p.claim;

import io.barrel.p2p.replica.PartNotice;

/** Another node has got the seat of an election in which this node takes part, or no other node has it any more. */
record HeldElsewhere(String group, boolean held) implements PartNotice {}
