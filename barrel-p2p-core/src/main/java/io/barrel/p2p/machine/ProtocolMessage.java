package io.barrel.p2p.machine;

/** What a state machine sends to its counterpart on another node. */
public interface ProtocolMessage {}
