package io.barrel.p2p.lock;

import io.barrel.p2p.lock.LockReply.Timed;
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

    private static final long ASK_AGAIN_MILLIS = 30_000;

    private final LockContext context;
    private final Map<String, Map<Scope, Known>> names = new HashMap<>();
    private int size;

    /** A record, and when its lock ends for this node. */
    final class Known {

        private LockRecord record;

        /** By the monotonic clock; null if only the wall clock tells. */
        private @Nullable Long deadline;

        /** What the replica had last; null if nothing. */
        private @Nullable LockRecord replicated;

        /** From when on the leader may be asked for the time that is left. */
        private long askAt = Long.MIN_VALUE;

        private Known(LockRecord record) {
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

        /** Whether the lock may be held, and only the wall clock, which may differ from the writer's, tells. */
        boolean isUntimed() {
            return deadline == null && record.until() + LockRecord.SKEW_MILLIS > context.wallMillis();
        }

        /** Whether the replica lacks this record, or a late write has replaced it there with an older one. */
        boolean isMissingInReplica() {
            return (replicated == null || record.isNewerThan(replicated))
                    && record.forgottenAt() > context.wallMillis();
        }

        Timed timed() {
            return new Timed(record, deadline == null ? Timed.UNTIMED : remaining());
        }
    }

    LockTable(LockContext context) {
        this.context = context;
    }

    /** The records of a name, in all scopes. */
    Collection<Known> of(String name) {
        return names.getOrDefault(name, Map.of()).values();
    }

    /** The record of a name and exactly that scope; null if there is none. */
    @Nullable
    Known get(String name, Scope scope) {
        return names.getOrDefault(name, Map.of()).get(scope);
    }

    /** The records of a name that count for a request: those that share it with this node or with the sender. */
    List<Known> shared(String name, Scope sender) {
        return of(name).stream()
                .filter(known -> known.record.scope().shares(sender)
                        || known.record.scope().shares(context.scope()))
                .toList();
    }

    /** The same, for a reply. */
    List<Timed> timed(String name, Scope sender) {
        return shared(name, sender).stream()
                .limit(LockCodec.MAX_RECORDS)
                .map(Known::timed)
                .toList();
    }

    /** Whether a record of that name is untimed, and the leader was not asked lately. Notes that it is asked now. */
    boolean mustAskForTime(String name) {
        boolean must = false;
        for (Known known : of(name)) {
            if (known.isUntimed()
                    && context.now() >= known.askAt
                    && known.record.scope().shares(context.scope())) {
                known.askAt = context.now() + ASK_AGAIN_MILLIS;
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
    void replicated(LockRecord record) {
        take(record).replicated = record;
    }

    /** Takes a record that this node has made. */
    void written(LockRecord record, long millis) {
        take(record).deadline = context.now() + millis;
    }

    /** Merges the records of a reply. Only the holder can postpone a known end: it may be waiting for an extension. */
    void learn(NodeId from, List<Timed> records) {
        for (Timed timed : records) {
            Known known = take(timed.record());
            if (timed.remaining() != Timed.UNTIMED && !known.record.isNewerThan(timed.record())) {
                long deadline = context.now() + timed.remaining();
                if (known.deadline == null || (from.equals(known.record.holder()) && deadline > known.deadline)) {
                    known.deadline = deadline;
                }
            }
        }
    }

    private Known take(LockRecord record) {
        Map<Scope, Known> scopes = names.computeIfAbsent(record.name(), name -> new LinkedHashMap<>(2));
        Known known = scopes.get(record.scope());
        if (known == null) {
            known = new Known(record);
            scopes.put(record.scope(), known);
            size++;
        } else if (record.isNewerThan(known.record)) {
            known.record = record;
            known.deadline = null;
            known.askAt = Long.MIN_VALUE;
        }
        return known;
    }

    /** Removes the expired records. */
    void sweep() {
        long wall = context.wallMillis();
        size = 0;
        for (Map<Scope, Known> scopes : names.values()) {
            scopes.values().removeIf(known -> known.record.forgottenAt() <= wall);
            size += scopes.size();
        }
        names.values().removeIf(Map::isEmpty);
    }
}
