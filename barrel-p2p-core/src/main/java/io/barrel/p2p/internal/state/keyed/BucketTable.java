package io.barrel.p2p.internal.state.keyed;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.BucketEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The buckets on this node, within a budget of memory. When that is used up, it forgets the buckets that have been full
 * for longest. Times are monotonic milliseconds. On the loop; any thread reads the counts.
 */
final class BucketTable {

    /** What the objects of a bucket take besides its key and state, in bytes. */
    private static final int OVERHEAD_BYTES = 240;

    /** How many bytes of buckets one report has. Those of all seats fit into the queue to a node. */
    private static final int REPORT_BYTES = 128 << 10;

    private record Bucket(int seat, String key, ByteString state, long fullAt, long expiresAt) {

        int size() {
            return OVERHEAD_BYTES + 2 * key.length() + state.size();
        }
    }

    private final long maxBytes;
    private final List<Map<String, Bucket>> bySeat = Stream.<Map<String, Bucket>>generate(HashMap::new)
            .limit(KeyedMachine.SEATS)
            .toList();
    private final NavigableSet<Bucket> byFullAt =
            new TreeSet<>(Comparator.comparingLong(Bucket::fullAt).thenComparing(Bucket::key));
    private final NavigableSet<Bucket> byExpiry =
            new TreeSet<>(Comparator.comparingLong(Bucket::expiresAt).thenComparing(Bucket::key));
    private volatile long bytes;
    private volatile int size;

    BucketTable(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    int size() {
        return size;
    }

    long bytes() {
        return bytes;
    }

    long maxBytes() {
        return maxBytes;
    }

    /** Null if there is no such bucket. */
    @Nullable
    ByteString get(int seat, String key, long now) {
        Bucket bucket = bySeat.get(seat).get(key);
        return bucket == null || bucket.expiresAt() <= now ? null : bucket.state();
    }

    /** Returns false if the bucket is new, and there is no room for it. */
    boolean put(int seat, BucketEntry entry, long now) {
        return put(seat, entry, maxBytes, now);
    }

    /** Adds a bucket of a former owner, unless this node has it. Those may take the budget a second time. */
    void adopt(int seat, BucketEntry entry, long now) {
        if (get(seat, entry.key(), now) == null) {
            put(seat, entry, 2 * maxBytes, now);
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the loop writes it
    private boolean put(int seat, BucketEntry entry, long limit, long now) {
        long expiresAt =
                entry.expiresInMillis() >= BucketFunction.NEVER ? Long.MAX_VALUE : now + entry.expiresInMillis();
        Bucket bucket = new Bucket(
                seat, entry.key(), entry.state(), Math.min(now + entry.fullInMillis(), expiresAt), expiresAt);
        if (!remove(seat, entry.key())) {
            while (bytes + bucket.size() > maxBytes
                    && !byFullAt.isEmpty()
                    && byFullAt.first().fullAt() <= now) {
                remove(byFullAt.first());
            }
            if (bytes + bucket.size() > limit) {
                return false;
            }
        }
        bySeat.get(seat).put(entry.key(), bucket);
        byFullAt.add(bucket);
        if (expiresAt != Long.MAX_VALUE) {
            byExpiry.add(bucket);
        }
        bytes += bucket.size();
        size = byFullAt.size();
        return true;
    }

    /** Returns whether there was such a bucket. */
    boolean remove(int seat, String key) {
        Bucket bucket = bySeat.get(seat).get(key);
        if (bucket != null) {
            remove(bucket);
        }
        return bucket != null;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the loop writes it
    private void remove(Bucket bucket) {
        bySeat.get(bucket.seat()).remove(bucket.key());
        byFullAt.remove(bucket);
        byExpiry.remove(bucket);
        bytes -= bucket.size();
        size = byFullAt.size();
    }

    /** Forgets at most so many buckets that have expired, and returns when the next one expires. */
    long expire(int limit, long now) {
        for (int i = 0; i < limit && !byExpiry.isEmpty() && byExpiry.first().expiresAt() <= now; i++) {
            remove(byExpiry.first());
        }
        return byExpiry.isEmpty() ? Long.MAX_VALUE : byExpiry.first().expiresAt();
    }

    boolean has(int seat) {
        return !bySeat.get(seat).isEmpty();
    }

    /** Removes as many buckets of a seat as one report takes, and returns them. */
    List<BucketEntry> take(int seat, long now) {
        List<Bucket> taken = new ArrayList<>();
        Iterator<Bucket> all = bySeat.get(seat).values().iterator();
        for (int total = 0; total < REPORT_BYTES && all.hasNext(); ) {
            Bucket next = all.next();
            taken.add(next);
            total += next.size();
        }
        taken.forEach(this::remove);
        return taken.stream()
                .map(bucket -> new BucketEntry(
                        bucket.key(),
                        bucket.state(),
                        remaining(bucket.fullAt(), now),
                        remaining(bucket.expiresAt(), now)))
                .toList();
    }

    private static long remaining(long time, long now) {
        return time >= now + BucketFunction.NEVER ? BucketFunction.NEVER : Math.max(0, time - now);
    }
}
