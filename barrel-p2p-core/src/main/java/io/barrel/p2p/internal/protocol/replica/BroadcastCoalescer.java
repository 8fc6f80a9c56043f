package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.protocol.ClusterSize;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Batches the entries that this node writes to a replica. In a small cluster, an entry waits only while the node has a
 * backlog of calls, which are likely to add more. Otherwise a token bucket limits the rate of broadcasts. Every
 * member handles every broadcast, so that rate falls as the cluster grows. On the loop.
 */
public final class BroadcastCoalescer {

    /** How many throttled flushes may follow each other without a pause: the size of the bucket. */
    public static final int BURST = 8;

    /** The interval between two tokens in a large cluster, which is the longest that an entry waits. */
    public static final long MAX_INTERVAL_MILLIS = 20;

    /** How many tokens all members together get in a millisecond, at most. */
    private static final int CLUSTER_RATE = 2;

    private static final int MAX_BYTES = 128 << 10;
    private static final int UNLIMITED = Integer.MAX_VALUE;

    /** How entries are batched. An entry that exceeds the limit of bytes by itself is broadcast alone. */
    public enum Policy {
        /** Entries of maps: a later write to a key replaces the pending one. */
        MAPS(UNLIMITED, MAX_BYTES),
        /** As {@link #MAPS}, but limited by count: about 100 KB if all names have the maximum length. */
        EVICTIONS(200, UNLIMITED),
        /** Entries of an {@link OwnedState}: only the last write to a key is sent, after all that preceded it. */
        OWNED(UNLIMITED, MAX_BYTES),
        /** What a batch of commands wrote: every write is sent, because each may cause an event on other nodes. */
        COMMANDS(UNLIMITED, MAX_BYTES);

        private final int maxEntries;
        private final int maxBytes;

        Policy(int maxEntries, int maxBytes) {
            this.maxEntries = maxEntries;
            this.maxBytes = maxBytes;
        }
    }

    private final Policy policy;
    private final Consumer<? super ReplicaOutput.Broadcast> sink;

    /** By key, or by position if every write is sent. */
    private final Map<Object, ReplicaEntry> pending = new LinkedHashMap<>();

    /** When the bucket is full again. */
    private long fullAt = Long.MIN_VALUE;

    /**
     * Creates a coalescer without entries.
     *
     * @param sink takes the broadcasts; must not call this coalescer
     */
    public BroadcastCoalescer(Policy policy, Consumer<? super ReplicaOutput.Broadcast> sink) {
        this.policy = policy;
        this.sink = sink;
    }

    /** Enqueues an entry for the next flush. */
    public void add(ReplicaEntry entry) {
        if (policy == Policy.OWNED) {
            pending.remove(entry.key());
        }
        pending.put(policy == Policy.COMMANDS ? Integer.valueOf(pending.size()) : entry.key(), entry);
    }

    /**
     * Flushes if a small cluster has no backlog, a token is left, or the limit of entries is reached.
     *
     * @param members the size of the cluster
     * @param backlog whether further calls wait for the loop
     * @return when to call this again; {@link Long#MAX_VALUE} if no entry is pending
     */
    public long flushThrottled(long now, IntSupplier members, boolean backlog) {
        if (pending.isEmpty()) {
            return Long.MAX_VALUE;
        }
        int size = members.getAsInt();
        long interval = Math.min(1 + size / CLUSTER_RATE, MAX_INTERVAL_MILLIS);
        long nextToken = Math.max(fullAt, now) - (BURST - 1) * interval;
        if ((backlog || size > ClusterSize.SMALL) && nextToken > now && pending.size() < policy.maxEntries) {
            return nextToken;
        }
        fullAt = Math.min(nextToken, now) + BURST * interval;
        flush();
        return Long.MAX_VALUE;
    }

    /** Broadcasts the pending entries immediately, in as few broadcasts as the limits permit. */
    public void flush() {
        List<ReplicaEntry> batch = new ArrayList<>();
        long bytes = 0;
        for (ReplicaEntry entry : pending.values()) {
            if (batch.size() == policy.maxEntries || bytes + entry.bytes() > policy.maxBytes) {
                send(batch);
                bytes = 0;
            }
            batch.add(entry);
            bytes += entry.bytes();
        }
        send(batch);
        pending.clear();
    }

    private void send(List<ReplicaEntry> batch) {
        if (!batch.isEmpty()) {
            sink.accept(new ReplicaOutput.Broadcast(List.copyOf(batch)));
            batch.clear();
        }
    }
}
