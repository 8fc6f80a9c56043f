package io.barrel.p2p.internal.protocol;

/** A timer of a state machine, as a value: equal values are the same timer. */
public interface ProtocolTimer {}
