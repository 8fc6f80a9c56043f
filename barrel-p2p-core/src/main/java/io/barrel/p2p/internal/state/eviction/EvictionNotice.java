package io.barrel.p2p.internal.state.eviction;

import io.barrel.p2p.internal.protocol.replica.StateNotice;
import java.util.List;

/** Notifies the caches of this node of what to evict. */
public sealed interface EvictionNotice extends StateNotice {

    /** Other nodes have evicted this. */
    record Received(List<Eviction> evictions) implements EvictionNotice {}

    /** Evictions of other nodes may have been missed: all caches must be emptied. */
    record Missed() implements EvictionNotice {}

    /** The loop runs, and has reported all pauses so far. */
    record Heartbeat() implements EvictionNotice {}
}
