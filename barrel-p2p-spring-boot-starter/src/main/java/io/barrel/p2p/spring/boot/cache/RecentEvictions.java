package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.base.memory.BoundedMap;
import io.barrel.p2p.spring.boot.cache.HashedKey.Schema;
import org.jspecify.annotations.Nullable;

/**
 * When the keys of a cache last changed, on this node and on others. That shows whether a value may be outdated,
 * because its key changed after the value was read. Only the latest {@value #MAX_KEYS} keys of each origin are known;
 * for an earlier time, all keys count as changed. Any thread may call it, and its monitor guards the tables.
 *
 * <p>Times are those of {@link CacheClock}. That of a change is later than any time taken before it.
 */
final class RecentEvictions {

    static final int MAX_KEYS = 4_096;

    private static final long NEVER = Long.MIN_VALUE;

    private final Table local = new Table();
    private final Table remote = new Table();

    /** The time of the latest change. Written with the lock, read without. */
    private volatile long latest = NEVER;

    /**
     * A change that this node made.
     *
     * @param previous the time of the change before it, of any key and origin
     * @param conflict whether the key had changed since the value was read
     */
    record Change(long previous, long time, boolean conflict) {}

    /** Inherits when all keys last changed from the record of all caches. To be called before any change is added. */
    void inherit(RecentEvictions all) {
        synchronized (all) {
            local.allChanged = all.local.allChanged;
            remote.allChanged = all.remote.allChanged;
            latest = all.latest;
        }
    }

    /** The time of the latest change. As a start of a read it is as good as the current time, and cheaper. */
    long latest() {
        return latest;
    }

    /**
     * Records that this node changes a key.
     *
     * @param value the hash of the new value; null if there is none
     * @param since when the new value was read
     */
    synchronized Change addLocal(HashedKey key, @Nullable KeyHash value, long since) {
        boolean conflict = isChanged(key, value, since);
        Change change = new Change(latest, tick(), conflict);
        // A value in conflict is not known to be the current one.
        local.add(key.localId(), conflict ? null : value, change.time());
        return change;
    }

    /** Records that this node changes all keys. */
    synchronized Change addAllLocal() {
        Change change = new Change(latest, tick(), false);
        local.addAll(change.time());
        return change;
    }

    /**
     * Records an eviction of another node.
     *
     * @param key null for all
     * @param unless the hash of a value that is not outdated; null if all are
     */
    synchronized void addRemote(@Nullable KeyHash key, @Nullable KeyHash unless) {
        if (key == null) {
            remote.addAll(tick());
        } else {
            remote.add(key, unless, tick());
        }
    }

    private long tick() {
        long time = Math.max(latest, CacheClock.now()) + 1;
        latest = time;
        return time;
    }

    /**
     * Whether a key changed after that time.
     *
     * @param value if not null, a change to the value with this hash does not count
     */
    boolean isChanged(HashedKey key, @Nullable KeyHash value, long since) {
        if (latest <= since) {
            return false;
        }
        synchronized (this) {
            return local.isChanged(key.localId(), value, since) || isChangedRemotely(key, value, since);
        }
    }

    /** As {@link #isChanged}, by another node. */
    synchronized boolean isChangedRemotely(HashedKey key, @Nullable KeyHash value, long since) {
        for (Schema schema : key.schemas()) {
            if (remote.isChanged(schema.type(), schema.version(), since)
                    || remote.isChanged(Schema.UNKNOWN, schema.type(), since)) {
                return true;
            }
        }
        KeyHash hash = key.hash();
        return hash != null && remote.isChanged(hash, value, since);
    }

    private static final class Table {

        private final BoundedMap<Object, Entry> entries = new BoundedMap<>(MAX_KEYS);
        private long allChanged = NEVER;

        /**
         * The latest change of a key.
         *
         * @param otherTime that of the latest change to another value than this one
         */
        private record Entry(long time, @Nullable KeyHash value, long otherTime) {

            long timeOfChangeFrom(@Nullable KeyHash held) {
                return held != null && held.equals(value) ? otherTime : time;
            }
        }

        void add(Object key, @Nullable KeyHash value, long time) {
            Entry before = entries.get(key);
            Entry dropped =
                    entries.put(key, new Entry(time, value, before == null ? NEVER : before.timeOfChangeFrom(value)));
            if (dropped != null) {
                allChanged = Math.max(allChanged, dropped.time());
            }
        }

        void addAll(long time) {
            entries.clear();
            allChanged = time;
        }

        boolean isChanged(Object key, @Nullable KeyHash value, long since) {
            Entry entry = entries.get(key);
            return allChanged > since || (entry != null && entry.timeOfChangeFrom(value) > since);
        }
    }
}
