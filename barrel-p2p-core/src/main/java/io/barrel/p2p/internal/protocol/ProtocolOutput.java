package io.barrel.p2p.internal.protocol;

/** What a state machine {@linkplain Effects#emit emits}: a result, an event, or a request to its owner. */
public interface ProtocolOutput {}
