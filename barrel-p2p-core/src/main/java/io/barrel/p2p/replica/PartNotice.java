package io.barrel.p2p.replica;

/**
 * A notification from a {@link ReplicatedPart} to the other states of its node and to its client. Unlike events,
 * notices are never dropped, so the application may rely on them. Immutable.
 */
public interface PartNotice {}
