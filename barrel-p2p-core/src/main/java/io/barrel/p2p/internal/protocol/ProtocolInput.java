package io.barrel.p2p.internal.protocol;

/** An event that a node handles: one of its own, or one for a single machine that needs no envelope. */
public interface ProtocolInput {}
