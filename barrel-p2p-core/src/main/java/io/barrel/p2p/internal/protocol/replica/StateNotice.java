package io.barrel.p2p.internal.protocol.replica;

/**
 * A notification from a {@link ReplicatedState} to the other states of its node and to its client. Unlike events,
 * notices are never dropped, so the application may rely on them. Immutable.
 */
public interface StateNotice {}
