package io.barrel.p2p.internal.protocol.replica;

import org.jspecify.annotations.Nullable;

/**
 * What a replica sends. Its owner adds the name of the replica, which makes it a {@link ReplicaFrame}.
 *
 * @param state the state of the sender's copy; null if it is not included
 */
public record ReplicaEnvelope(
        ReplicaMessage message, @Nullable ReplicaSummary state) {}
