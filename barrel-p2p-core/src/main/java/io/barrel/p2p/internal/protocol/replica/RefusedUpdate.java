package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.wire.NodeId;

/**
 * Something that another node sent was refused and has no effect.
 *
 * @param from the node that sent it, as far as is known
 * @param what what was refused, for the log
 */
public record RefusedUpdate(NodeId from, String what, ReplicaPolicy.Refusal refusal) implements StateOutput {}
