package io.barrel.p2p.cache;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.InternalApi;

/**
 * This node has cleared its caches, because it may have missed evictions of other nodes. While it stays cut off, it
 * clears them every two seconds without a further event. Events may be dropped.
 *
 * @param cause {@code apart} if this node is or was cut off from another, {@code paused} if it was paused, and {@code
 *     crashed} if a member of its scope has died or restarted without leaving
 */
public record CachesEmptied(String cause) implements NodeEvent {

    /**
     * This node and another one were cut off from each other.
     *
     * @hidden
     */
    @InternalApi
    public static final String APART = "apart";

    /**
     * This node was paused.
     *
     * @hidden
     */
    @InternalApi
    public static final String PAUSED = "paused";

    /**
     * A member has died or restarted without leaving.
     *
     * @hidden
     */
    @InternalApi
    public static final String CRASHED = "crashed";

    @Override
    public String word() {
        return "caches_emptied";
    }

    @Override
    public String text() {
        return "the caches of this node were cleared, because it may have missed evictions";
    }
}
