package io.barrel.p2p.cache;

/**
 * Receives the evictions of other nodes for one cache. Called on a thread of the node, one call at a time for all
 * caches, so a call that blocks delays the others.
 */
public interface EvictionListener {

    /** Removes a key from this cache. A value whose load began before this call must not be kept either. */
    void evicted(KeyHash key);

    /** As {@link #evicted}, for all keys. */
    void evictedAll();
}
