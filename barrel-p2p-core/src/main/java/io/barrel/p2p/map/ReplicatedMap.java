package io.barrel.p2p.map;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.InternalApi;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A map that every node holds in full, in memory and on disk. It is eventually consistent: reads are local, and writes
 * are replicated to all nodes. If two nodes write a key concurrently, the last write wins: one of the writes is lost,
 * the same one on all nodes. So a map is not for counters, locks, or values that are computed from the old ones, and it
 * is not a {@link java.util.Map}.
 *
 * <p>Entries whose keys deserialize to equal objects are one entry, even if their bytes differ, as after the class of
 * the keys has gained a field. The last write wins, and {@link #remove} removes all that this node has.
 *
 * <p>The reads, {@link #get}, {@link #size} and {@link #snapshot}, throw {@link IllegalStateException} while the node
 * does not run. Before its first {@linkplain io.barrel.p2p.store.Synchronization synchronization} they wait for that,
 * for up to 10 s on the node's clock, and then throw it; on a non-blocking thread of Reactor or Netty they throw it at
 * once. Later reads never wait for other nodes. Neither do those of a {@link MapListener}, an admission policy or a
 * discovery backend, which see what this node has so far. Writes never block.
 *
 * <p>Thread-safe. Keys and values are never null. Writing methods throw
 * {@link IllegalArgumentException} if a key or a value cannot be serialized, or exceeds {@link ReplicatedMaps#MAX_KEY}
 * or {@link ReplicatedMaps#MAX_VALUE} bytes. The put methods also throw it if the map could not read the value back.
 * The returned {@code CompletionStage} completes when the change is on the disk of this node. Replication is
 * independent of that. The stage fails with {@link MapFullException} if there is no room, with
 * {@link IllegalStateException} while the node is stopped, and with {@link io.barrel.p2p.store.StoreException} if the
 * change was made and reaches all nodes, but cannot be written to the disk of this node now. Cancelling the
 * stage does not stop the change.
 *
 * <p>If a key is stored in several serialized forms, {@code put} deletes those that are no larger than its own, because
 * a larger one may have a field that this node does not know. A remaining form reappears when the later one expires,
 * and one that was still in transit reappears after {@code remove}. A key that cannot be deserialized works with {@code
 * get} and {@code remove}, but is hidden from {@link #snapshot} and listeners. A key that is not equal to its
 * deserialized form finds only the entry with the same bytes. Keys other than text and bytes are kept in a hash index,
 * whose heap is not counted against any limit.
 */
public interface ReplicatedMap<K, V> {

    /** The name of the map. */
    String name();

    /**
     * The value of a key as this node knows it; empty if there is none. A thread reads its own writes at once, also
     * with {@link #size} and {@link #snapshot}.
     *
     * <p>A mutable value is deserialized at each call, so the caller may change it. An immutable one may be cached
     * while its bytes are unchanged: a string, a number, an enum, a {@code UUID}, a date or time, or a record of such
     * values. A collection is immutable only if it comes from {@code List.copyOf}, {@code Set.copyOf} or {@code
     * Map.copyOf}.
     *
     * @throws IllegalStateException if the key has a value that this program cannot read, or if the node does not run
     *     or is not synchronized in time
     */
    Optional<V> get(K key);

    /** Sets the value of a key, for the {@linkplain MapOptions#timeToLive() time to live} of this map if it has one. */
    CompletionStage<Void> put(K key, V value);

    /**
     * Sets the values of several keys, each as {@link #put(Object, Object)} does. Much faster than waiting for each.
     *
     * <p>All entries are serialized and checked before this returns: if it throws, none is written. The writes are not
     * atomic: readers on any node may see some before others, and a failure undoes none. The returned
     * {@code CompletionStage} completes when all are on the disk of this node. After it has failed, the call may be
     * retried.
     *
     * <p>The input may have any size. It is written in batches of at most 1,000 entries and 512 KiB, each when the one
     * before is on disk. Only the first batch is ordered with the caller's next reads and writes, so wait for the stage
     * before using these keys again.
     *
     * @throws IllegalArgumentException if {@code put} would throw it for any entry
     */
    CompletionStage<Void> putAll(Map<? extends K, ? extends V> entries);

    /**
     * Sets the value of a key for some time. Then the key has no value, on each node by its own clock.
     *
     * @param timeToLive 1 ms to 3,650 days
     */
    CompletionStage<Void> put(K key, V value, Duration timeToLive);

    /**
     * Sets a value that lasts only while this node runs. All nodes hide it when this node leaves or dies, and it does
     * not return when this node starts again. During a network partition, nodes on the other side do not see the value.
     */
    CompletionStage<Void> putEphemeral(K key, V value);

    /**
     * Removes the value of a key on all nodes, even if this node has not received it yet. Only a write with a later
     * timestamp survives. Never fails because the map is full.
     */
    CompletionStage<Void> remove(K key);

    /** Removes, in one step, all entries that this node knows and all older ones. */
    CompletionStage<Void> clear();

    /**
     * How many keys have a value, even one that cannot be deserialized.
     *
     * @throws IllegalStateException if the node does not run or is not synchronized in time
     */
    int size();

    /**
     * All keys and values as they are now. A copy, in no particular order. Entries that this program cannot read are
     * skipped, and reported as the problem {@code data_unreadable}.
     *
     * @throws IllegalStateException if the node does not run or is not synchronized in time
     */
    Map<K, V> snapshot();

    /**
     * Calls a listener for every key that has a value, and then for every change, until the subscription is closed. If
     * a key changes several times within a short time, the listener may get only the last change. It stays registered
     * when the node is restarted. Entries that this program cannot read are skipped, as by {@link #snapshot}.
     */
    Subscription listen(MapListener<K, V> listener);

    /**
     * As {@link #listen(MapListener)}, for one key: calls the listener if the key has a value, and then for every
     * change of that key, including its expiry and {@link #clear}.
     *
     * @throws IllegalArgumentException if the key cannot be serialized or is too large
     */
    Subscription listen(K key, MapListener<K, V> listener);

    /**
     * Not API. As {@link #put}, for a key that has a value, whose lifetime the new one takes over.
     *
     * @hidden
     */
    @InternalApi
    CompletionStage<Void> putKeepingExpiry(K key, V value);
}
