package io.barrel.p2p.cache;

import io.barrel.p2p.event.Subscription;
import java.util.concurrent.CompletionStage;

/**
 * Removes keys from the caches of all other nodes. Values are never sent. A cache has the same name on all nodes.
 * Thread-safe.
 *
 * <p>Connected nodes get an eviction in the time a broadcast takes, or with the next anti-entropy round if they missed
 * it. A node that may have missed one clears all its caches: after a pause, after the crash of a member, and every two
 * seconds while it is cut off. It cannot know of every lost eviction, so let the values of a cache expire too.
 */
public interface Evictions {

    /** The longest name of a cache, in bytes of UTF-8. */
    int MAX_NAME = 200;

    /**
     * Registers a cache of this node. The listener is called when other nodes evict from the cache of that name.
     *
     * @throws IllegalArgumentException if the name is empty, too long, or has control characters
     */
    Subscription listen(String cache, EvictionListener listener);

    /**
     * Removes a key from the cache of that name on all other nodes. The caller removes it on this node.
     *
     * @return completes, on a thread of the node that may be blocked, when this node is broadcasting the eviction.
     *     Fails with {@link IllegalStateException} if it is not running or is overloaded; then the others clear that
     *     cache, as soon as this node runs.
     * @throws IllegalArgumentException as {@link #listen}
     */
    CompletionStage<Void> evict(String cache, KeyHash key);

    /** As {@link #evict}, for all keys. */
    CompletionStage<Void> evictAll(String cache);
}
