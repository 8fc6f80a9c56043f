package io.barrel.p2p.internal.protocol.replica;

import java.util.Map;
import java.util.TreeMap;

/**
 * Limits the tombstones of an in-memory replica. It counts them by the minute of their creation; if they take more
 * than a quarter of the capacity, the oldest are dropped early. On the loop.
 */
final class TombstoneLimiter {

    private static final long MINUTE = 60_000;

    private final ReplicaPolicy policy;
    private final int max;
    private final TreeMap<Long, Integer> byMinute = new TreeMap<>();
    private long dropBeforeMinute;

    TombstoneLimiter(ReplicaPolicy policy, int maxEntries) {
        this.policy = policy;
        this.max = maxEntries / 4;
    }

    /** Whether an entry is a tombstone to drop early; counts it if not. */
    boolean shouldDrop(ReplicaEntry entry) {
        if (!entry.isTombstone()) {
            return false;
        }
        long minute = policy.writtenAt(entry) / MINUTE;
        if (minute < dropBeforeMinute) {
            return true;
        }
        byMinute.merge(minute, 1, Integer::sum);
        return false;
    }

    /** All entries were counted. Decides which tombstones the next sweep drops early. */
    void endSweep() {
        int surplus = byMinute.values().stream().mapToInt(Integer::intValue).sum() - max;
        dropBeforeMinute = 0;
        for (Map.Entry<Long, Integer> minute : byMinute.entrySet()) {
            if (surplus <= 0) {
                break;
            }
            surplus -= minute.getValue();
            dropBeforeMinute = minute.getKey() + 1;
        }
        byMinute.clear();
    }
}
