package io.barrel.p2p.internal.state.eviction;

import io.barrel.p2p.wire.NodeId;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * What {@link EvictionReplica} must know about the nodes whose evictions it needs. On the loop.
 *
 * @param isCutOff whether nodes are running, or may be, whose evictions cannot reach this one
 * @param hasOtherScope whether a member is known to have another scope, so that its evictions do not concern this node
 */
public record EvictionPorts(BooleanSupplier isCutOff, Predicate<NodeId> hasOtherScope) {}
