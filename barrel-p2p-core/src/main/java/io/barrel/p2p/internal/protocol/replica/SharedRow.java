package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;

/**
 * An entry in a {@link SharedStore}.
 *
 * @param checksum 40 bits, so that a database can add up millions. It covers the key, the version and whether the entry
 *     is a removal, but not the value: all forms of one removal have the same
 */
public record SharedRow(ReplicaEntry entry, long checksum) {

    /** The bucket of the row without a key, which is the {@link StoreCheckpoint}. */
    public static final int CHECKPOINT_BUCKET = -1;

    /** A bucket is a node of the digest tree at this depth. */
    private static final int DEPTH = 3;

    private static final int BUCKET_SHIFT = Long.SIZE - 4 * DEPTH;

    private static final int CHECKSUM_SHIFT = Long.SIZE - 40;

    /** How many buckets a state has. */
    static final int BUCKETS = 1 << (4 * DEPTH);

    /** The row of an entry. */
    public static SharedRow of(ReplicaEntry entry, boolean removal) {
        long hash = entry.versionHash();
        return new SharedRow(entry, (removal ? hash << CHECKSUM_SHIFT : hash) >>> CHECKSUM_SHIFT);
    }

    /** Whether it is the row of a removal. */
    public boolean isRemoval() {
        return checksum == of(entry, true).checksum;
    }

    /** Whether an entry with its key would replace it. */
    public boolean isOlderThan(ReplicaEntry other) {
        return DurableEntryTable.isOlder(entry, other);
    }

    /** The first 12 bits of the hash of its key. */
    public int bucket() {
        return entry.key().isEmpty() ? CHECKPOINT_BUCKET : (int) (entry.keyHash() >>> BUCKET_SHIFT);
    }

    /** The time of the timestamp with which its version begins, in milliseconds since 1970. */
    public long writtenAt() {
        return HybridClock.millis(ReplicaPolicy.timestamp(entry.version(), 0));
    }

    /** The keys of a bucket. */
    static HashPrefix keysOf(int bucket) {
        return new HashPrefix((long) bucket << BUCKET_SHIFT, DEPTH);
    }
}
