package io.barrel.p2p.map;

import io.barrel.p2p.event.Subscription;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A map that every node holds whole, in memory and on disk. Reads are local, and writes reach all nodes. If two nodes
 * write a key at the same time, one of the writes is lost, the same one on all nodes. So a map is not for counters,
 * locks, or values that are computed from the old ones, and it is no {@link java.util.Map}.
 *
 * <p>Any thread; never blocks. Keys and values are never null. Writing methods throw {@link IllegalArgumentException}
 * if a key or a value cannot be written as bytes or has too many: a key {@link ReplicatedMaps#MAX_KEY}, a value {@link
 * ReplicatedMaps#MAX_VALUE}. Their stages complete when the change is on the disk of this node. The others get it
 * independently of that. They fail with {@link MapFullException} if there is no room, with {@link
 * IllegalStateException} while the node is stopped, and with {@link io.barrel.p2p.store.StoreException} if the change
 * was made and reaches all nodes, but cannot be written to the disk of this node now.
 */
public interface ReplicatedMap<K, V> {

    /** The name of the map. */
    String name();

    /**
     * The value of a key as this node knows it, read again at each call; empty if there is none, or none that this
     * program can read. A thread reads its own writes at once, also with {@link #size} and {@link #snapshot}. Until
     * the node is {@linkplain io.barrel.p2p.store.Synchronization synchronized}, other nodes may have a value that it
     * lacks.
     */
    Optional<V> get(K key);

    /** Sets the value of a key, for the {@linkplain MapOptions#timeToLive() time to live} of this map if it has one. */
    CompletionStage<Void> put(K key, V value);

    /**
     * Sets the value of a key for some time. Then the key has no value, on each node by its own clock.
     *
     * @param timeToLive 1 ms to 3,650 days
     */
    CompletionStage<Void> put(K key, V value, Duration timeToLive);

    /**
     * Sets a value that lasts only while this node runs. All nodes hide it when this node leaves or dies, and it does
     * not return when this node starts again. In a split network, nodes on the other side do not see the value.
     */
    CompletionStage<Void> putWhileHere(K key, V value);

    /**
     * Removes the value of a key on all nodes, even if this node has not received it yet. Only a write with a later
     * timestamp survives. Never fails for want of room.
     */
    CompletionStage<Void> remove(K key);

    /** Removes all that this node knows and all that is older, at once. */
    CompletionStage<Void> clear();

    /** How many keys have a value. */
    int size();

    /**
     * All keys and values as they are now, without those that this program cannot read. A copy, in no particular order.
     */
    Map<K, V> snapshot();

    /**
     * Calls a listener for every key that has a value, and then for every change, until the subscription is closed. If
     * a key changes several times within a short time, the listener may get only the last change. It stays registered
     * when the node is restarted.
     */
    Subscription listen(MapListener<K, V> listener);
}
