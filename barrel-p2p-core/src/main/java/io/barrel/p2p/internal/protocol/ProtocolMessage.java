package io.barrel.p2p.internal.protocol;

/** What a state machine sends to its counterpart on another node. */
public interface ProtocolMessage {}
