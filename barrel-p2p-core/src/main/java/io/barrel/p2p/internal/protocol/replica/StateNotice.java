package io.barrel.p2p.internal.protocol.replica;

/**
 * A notification from a {@link ReplicatedState} to its client. Those of claims also go to the schedules. Unlike events,
 * notices are never dropped, so the application may rely on them. Immutable.
 */
public interface StateNotice {}
