package io.barrel.p2p.internal.state.eviction;

import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.event.Subscription;
import java.util.List;
import java.util.function.Consumer;

/** What Spring's caches need beyond {@link Evictions}: conditional evictions, and those of all caches. Any thread. */
public interface EvictionBus {

    /** The cache name that stands for all caches. */
    String ALL_CACHES = "barrel_p2p:all";

    /**
     * Sends evictions to the other nodes. If this node is stopped or overloaded, they clear the cache instead.
     *
     * @param evictions at least one, all of the same cache; the meters count them as one
     */
    void publish(List<Eviction> evictions);

    /**
     * Receives the evictions of other nodes from all caches, on the thread that calls each {@link EvictionListener}.
     */
    Subscription subscribe(Consumer<Eviction> subscriber);

    /** The subscriber has begun to use that cache. */
    default void onUsed(String cache) {}

    /** The node's time, in milliseconds since 1970. */
    long millis();

    /**
     * The {@linkplain #millis time} from which no cached value may be served, because the node seems to be paused or
     * its caches are about to be cleared; {@link Long#MAX_VALUE} if there is none. The node keeps postponing it.
     */
    long validUntil();
}
