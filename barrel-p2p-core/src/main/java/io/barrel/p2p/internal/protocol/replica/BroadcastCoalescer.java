package io.barrel.p2p.internal.protocol.replica;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Batches the entries that this node writes to a replica, so that many writes need few broadcasts. On the loop. */
public final class BroadcastCoalescer {

    /** The minimum interval between two throttled flushes, which is the longest that an entry waits. */
    public static final long INTERVAL_MILLIS = 20;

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
        /** What a batch of commands has written: every write is sent, because each may cause an event on other nodes. */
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

    private long nextFlush = Long.MIN_VALUE;

    /**
     * Creates it without entries.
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
     * Flushes, unless the last throttled flush was less than {@link #INTERVAL_MILLIS} ago and the limit of entries is not reached.
     *
     * @return when to call this again; {@link Long#MAX_VALUE} if no entry is pending
     */
    public long flushThrottled(long now) {
        if (!pending.isEmpty() && (now >= nextFlush || pending.size() >= policy.maxEntries)) {
            nextFlush = now + INTERVAL_MILLIS;
            flush();
        }
        return pending.isEmpty() ? Long.MAX_VALUE : nextFlush;
    }

    /** Lets the next throttled flush go ahead without delay. */
    public void resetThrottle() {
        nextFlush = Long.MIN_VALUE;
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
