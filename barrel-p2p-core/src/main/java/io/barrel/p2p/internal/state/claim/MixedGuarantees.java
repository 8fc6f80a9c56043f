package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * This node takes part in a group exclusively, and {@code bestEffort} does not. That node is null once this has ended.
 */
public record MixedGuarantees(String group, @Nullable NodeId bestEffort) implements StateNotice {}
