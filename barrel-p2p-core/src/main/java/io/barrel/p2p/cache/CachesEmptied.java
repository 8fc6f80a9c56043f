package io.barrel.p2p.cache;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.InternalApi;

/**
 * This node has cleared its caches, because it may have missed evictions of other nodes. Events may be dropped.
 *
 * @param cause {@code apart} if this node and another were separated by a network partition for more than two and a
 *     half minutes, {@code paused} if this one was paused for that time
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

    @Override
    public String word() {
        return "caches_emptied";
    }

    @Override
    public String text() {
        return "the caches of this node were cleared, because it may have missed evictions";
    }
}
