package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.client.lock.LockReply.TimedRecord;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The newest record of each name and scope that this node knows, from the replica or from a message. A message also
 * carries the remaining time, so that no wall clocks are compared as long as a node that received the grant is
 * running. On the loop.
 */
final class LockTable {

    /** A leader adds no record beyond so many. */
    static final int MAX_RECORDS = 20_000;

    private static final long REQUEST_INTERVAL_MILLIS = 30_000;

    private final LockContext context;
    private final Map<String, Map<Scope, CachedRecord>> names = new HashMap<>();
    private int size;

    /** A record, and when its lock ends for this node. */
    final class CachedRecord {

        private LockRecord record;

        /** By the monotonic clock; null if it is known only by the wall clock. */
        private @Nullable Long deadline;

        /** What the replica had last; null if nothing. */
        private @Nullable LockRecord replicated;

        /** From when on the leader may be asked for the time that is left. */
        private long nextRequestAt = Long.MIN_VALUE;

        private CachedRecord(LockRecord record) {
            this.record = record;
        }

        LockRecord record() {
            return record;
        }

        /** For how many milliseconds the lock is still held. */
        long remaining() {
            long byWall = record.until() - context.wallMillis();
            if (deadline == null) {
                return Math.max(0, byWall);
            }
            // The monotonic clock stops while a machine is suspended.
            return Math.max(0, Math.min(deadline - context.now(), byWall + LockRecord.SKEW_MILLIS));
        }

        boolean isHeld() {
            return remaining() > 0;
        }

        /** Whether the lock may be held, judging only by the wall clock, which may differ from the writer's. */
        boolean isUntimed() {
            return deadline == null && record.until() + LockRecord.SKEW_MILLIS > context.wallMillis();
        }

        /** Whether the replica lacks this record, or a late write has replaced it there with an older one. */
        boolean isMissingInReplica() {
            return (replicated == null || record.isNewerThan(replicated)) && record.expiresAt() > context.wallMillis();
        }

        TimedRecord timed() {
            return new TimedRecord(record, deadline == null ? TimedRecord.UNTIMED : remaining());
        }
    }

    LockTable(LockContext context) {
        this.context = context;
    }

    /** The records of a name, in all scopes. */
    Collection<CachedRecord> of(String name) {
        return names.getOrDefault(name, Map.of()).values();
    }

    /** The record of a name and exactly that scope; null if there is none. */
    @Nullable
    CachedRecord get(String name, Scope scope) {
        return names.getOrDefault(name, Map.of()).get(scope);
    }

    /** The records of a name that count for a request: those that share it with this node or with the sender. */
    List<CachedRecord> shared(String name, Scope sender) {
        return of(name).stream()
                .filter(known -> known.record.scope().shares(sender)
                        || known.record.scope().shares(context.scope()))
                .toList();
    }

    /** As {@link #shared}, with the remaining time of each record, for a reply. */
    List<TimedRecord> timed(String name, Scope sender) {
        return shared(name, sender).stream()
                .limit(LockCodec.MAX_RECORDS)
                .map(CachedRecord::timed)
                .toList();
    }

    /** Whether a record of that name is untimed, and the leader was not asked lately. Notes that it is asked now. */
    boolean pollTimeRequestDue(String name) {
        boolean must = false;
        for (CachedRecord known : of(name)) {
            if (known.isUntimed()
                    && context.now() >= known.nextRequestAt
                    && known.record.scope().shares(context.scope())) {
                known.nextRequestAt = context.now() + REQUEST_INTERVAL_MILLIS;
                must = true;
            }
        }
        return must;
    }

    Set<String> names() {
        return names.keySet();
    }

    boolean isFull() {
        return size >= MAX_RECORDS;
    }

    /** Takes the record that the replica has now. */
    void onReplicated(LockRecord record) {
        upsert(record).replicated = record;
    }

    /** Takes a record that this node has made. */
    void onWritten(LockRecord record, long millis) {
        upsert(record).deadline = context.now() + millis;
    }

    /** Merges the records of a reply. Only the holder can postpone a known end: it may be waiting for an extension. */
    void merge(NodeId from, List<TimedRecord> records) {
        for (TimedRecord timed : records) {
            CachedRecord known = upsert(timed.record());
            if (timed.remaining() != TimedRecord.UNTIMED && !known.record.isNewerThan(timed.record())) {
                long deadline = context.now() + timed.remaining();
                if (known.deadline == null || (from.equals(known.record.holder()) && deadline > known.deadline)) {
                    known.deadline = deadline;
                }
            }
        }
    }

    private CachedRecord upsert(LockRecord record) {
        Map<Scope, CachedRecord> scopes = names.computeIfAbsent(record.name(), name -> new LinkedHashMap<>(2));
        CachedRecord known = scopes.get(record.scope());
        if (known == null) {
            known = new CachedRecord(record);
            scopes.put(record.scope(), known);
            size++;
        } else if (record.isNewerThan(known.record)) {
            known.record = record;
            known.deadline = null;
            known.nextRequestAt = Long.MIN_VALUE;
        }
        return known;
    }

    /** Removes the expired records. */
    void sweep() {
        long wall = context.wallMillis();
        size = 0;
        for (Map<Scope, CachedRecord> scopes : names.values()) {
            scopes.values().removeIf(known -> known.record.expiresAt() <= wall);
            size += scopes.size();
        }
        names.values().removeIf(Map::isEmpty);
    }
}
