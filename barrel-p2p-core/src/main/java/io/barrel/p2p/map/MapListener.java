package io.barrel.p2p.map;

/**
 * Receives the changes of a map. Called on a thread of the node for such listeners, for one key at a time, and may
 * block. Exceptions are logged. It may be called before the node's first synchronization, and its reads of maps then
 * see only what has arrived so far.
 */
@FunctionalInterface
public interface MapListener<K, V> {

    /** Called when a key has a new value. */
    void changed(K key, V value);

    /**
     * Called when a key no longer has a value. Also called for keys that the listener was not notified of before. Does
     * nothing by default.
     */
    default void removed(K key) {}
}
