package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Saves the values that are lost when two lineages merge (docs/contributing/protocol.md, After a downtime). Any node
 * may pass the other lineage's changes on, so they are known by their time: they were made before the two met. Times
 * are in milliseconds since 1970. On the loop.
 */
final class LineageMerge {

    /** A merge is taken to last as long as two sync sessions may. */
    private static final long DURATION_MILLIS = 2 * AntiEntropy.MAX_SESSION_MILLIS;

    private final DurableEntryTable table;
    private final LongSupplier wallMillis;
    private long metAt;
    private long saved;

    LineageMerge(DurableEntryTable table, LongSupplier wallMillis) {
        this.table = table;
        this.wallMillis = wallMillis;
    }

    /** When the lineages met that are merging; 0 if none are. */
    long metAt() {
        return isRecent(metAt) ? metAt : 0;
    }

    /** How many values it has saved. */
    long saved() {
        return saved;
    }

    /** Two lineages met at that time, here or on another node. */
    void onMet(long at) {
        if (isRecent(at)) {
            metAt = Math.max(metAt(), at);
        }
    }

    private boolean isRecent(long time) {
        return time != 0 && Math.abs(wallMillis.getAsLong() - time) < DURATION_MILLIS;
    }

    /** An entry of another node is about to take effect. */
    void beforeMerge(@Nullable ReplicaEntry before, ReplicaEntry entry) {
        if (!isMerged(entry)) {
            return;
        }
        DurableRules rules = table.rules();
        if (rules.isClear(entry) && rules.clearsAny(entry)) {
            table.tree.walk(HashPrefix.ROOT, ByteString.EMPTY, held -> {
                if (entry.key().equals(rules.clearKey(held)) && !table.isCleared(held)) {
                    saveIfLost(held, entry);
                }
                return true;
            });
        } else if (before != null && !table.isCleared(before)) {
            saveIfLost(before, entry);
        }
    }

    /** A row of the shared store was not taken. It is about to be replaced, and the store cannot save it itself. */
    void onRowSuperseded(ReplicaEntry row) {
        ByteString key = table.isCleared(row) ? table.rules().clearKey(row) : row.key();
        ReplicaEntry winner = key == null ? null : table.tree.get(key);
        if (winner != null && isMerged(winner)) {
            saveIfLost(row, winner);
        }
    }

    private boolean isMerged(ReplicaEntry entry) {
        return isRecent(metAt) && HybridClock.millis(ReplicaPolicy.timestamp(entry.version(), 0)) <= metAt;
    }

    private void saveIfLost(ReplicaEntry value, ReplicaEntry winner) {
        if (table.isValue(value)
                && DurableEntryTable.isOlder(value, winner)
                && !table.rules().continues(value, winner)) {
            saved++;
            table.outputs.accept(new SyncOutput.SaveReplaced(value));
        }
    }
}
