package io.barrel.p2p.cache;

import io.barrel.p2p.replica.PartNotice;
import java.util.List;

/** Notifies the caches of this node of what to evict. */
public sealed interface EvictionNotice extends PartNotice {

    /** Other nodes have evicted this. */
    record Heard(List<Eviction> evictions) implements EvictionNotice {}

    /** Evictions of other nodes may have been missed: all caches must be emptied. */
    record Missed() implements EvictionNotice {}
}
