package io.barrel.p2p.internal.protocol.replica;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the durable states that all nodes share, and that outlives them: a table in a database
 * (docs/contributing/protocol.md, The shared store). Methods block, and throw a {@link RuntimeException} if they fail;
 * each may be repeated. Used by one thread at a time, never by the loop.
 */
public interface SharedStore {

    /**
     * The checkpoint of a state, and the time of the store's clock.
     *
     * @param entry that of the row in {@link SharedRow#CHECKPOINT_BUCKET}; null if there is none
     * @param millis milliseconds since 1970
     */
    record Head(@Nullable ReplicaEntry entry, long millis) {}

    /**
     * A summary of the rows of one bucket.
     *
     * @param bytes the sum of their {@link ReplicaEntry#bytes}
     * @param checksum the sum of their checksums
     */
    record Digest(int bucket, int rows, long bytes, long checksum) {

        /** The buckets of these digests, in groups that are small enough to be read at once. */
        public static Collection<List<Integer>> pages(List<Digest> digests) {
            return new BucketDigests().differences(digests);
        }
    }

    /**
     * A row is from the future if its {@link SharedRow#writtenAt} is more than {@code maxSkewMillis} ahead of both this
     * time of the node and the store's clock when it makes the statement.
     */
    record SkewLimit(long nodeMillis, long maxSkewMillis) {}

    /** Reads the checkpoint and the clock. */
    Head head(String stateName);

    /** The digests of all buckets that have rows, without the checkpoint and the rows that are set aside. */
    List<Digest> digests(String stateName);

    /** The rows of some buckets, without those that are set aside. */
    List<SharedRow> read(String stateName, List<Integer> buckets);

    /**
     * Writes each row, unless the store has one with the same key and the same or a greater version that is not set
     * aside. If it returns, they survive a power failure.
     *
     * @param rows at most one for each key
     * @param limit rows beyond it are replaced too
     */
    void write(String stateName, List<SharedRow> rows, SkewLimit limit);

    /** Deletes each row that still has that checksum. */
    void delete(String stateName, List<SharedRow> rows);

    /** Hides each row that still has that checksum, so that an operator can bring it back. */
    void setAside(String stateName, List<SharedRow> rows);

    /** The tags of the cookies to which it belongs; 0 if none is on record. */
    long cookieTags();

    /** Replaces the {@link #cookieTags}. */
    void setCookieTags(long tags);

    /** Releases its connection. A later call opens another one. */
    void close();
}
