package io.barrel.p2p.test;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.test.RecordedChange.EntryName;
import java.util.HashMap;
import java.util.Map;

/**
 * What has ever been written to one disk. A deletion by the node does not shorten this record, so a node cannot excuse
 * a loss by causing it.
 */
final class DiskHistory {

    final int node;
    private final Map<EntryName, Long> latest = new HashMap<>();
    private final Map<EntryName, Long> deleted = new HashMap<>();
    private final Map<EntryName, Long> setAside = new HashMap<>();
    private final Map<EntryName, Long> endedReminders = new HashMap<>();
    private final Map<EntryName, Long> endWrittenAt = new HashMap<>();
    private long mapsLineage;
    private long remindersLineage;

    DiskHistory(int node) {
        this.node = node;
    }

    /** The key of a map's or a reminder's entry is the map or topic, the character 0 and the name. */
    static EntryName key(String ofEntry) {
        int end = ofEntry.indexOf(0);
        return new EntryName(ofEntry.substring(0, Math.max(0, end)), ofEntry.substring(end + 1));
    }

    /** A change is written at that true time, so it was made no later, whatever its timestamp says. */
    void written(EntryChange change, long now) {
        EntryName key = key(change.key().toStringUtf8());
        ReplicaEntry entry = change.entry();
        if (entry == null) {
            deleted.put(key, latest.getOrDefault(key, 0L));
            return;
        }
        long first = ReplicaPolicy.timestamp(entry.version(), 0);
        if (!change.key().isEmpty()) {
            long madeAt = Math.min(HybridClock.millis(first), now);
            got(key, madeAt);
            if (key.isReminder() && ScheduleCodec.forgottenFrom(entry) != 0) {
                endedReminders.merge(key, madeAt, Math::max);
                endWrittenAt.put(key, now);
            }
        } else if (change.stateName().equals(MapsReplica.NAME)) {
            mapsLineage = first;
        } else if (change.stateName().equals(ScheduleCodec.REPLICA)) {
            remindersLineage = first;
        }
    }

    /** Whether it had the cancellation or firing of a reminder before that true time. */
    boolean hadEndBefore(RecordedChange end, long time) {
        return had(end) && endWrittenAt.getOrDefault(end.key, Long.MAX_VALUE) < time;
    }

    /** The lineage of the copy to which a key belongs; 0 if none is on disk. */
    long lineage(EntryName key) {
        return key.isReminder() ? remindersLineage : mapsLineage;
    }

    void got(EntryName key, long madeAt) {
        latest.merge(key, madeAt, Math::max);
    }

    /** Whether it got this change or one that replaces it. */
    boolean had(RecordedChange change) {
        return change.finishes == null
                ? had(change.key, change.madeAt)
                : endedReminders.getOrDefault(change.key, 0L) >= change.madeAt;
    }

    boolean had(EntryName key, long madeAt) {
        return latest.getOrDefault(key, 0L) >= madeAt || latest.getOrDefault(key.all(), 0L) >= madeAt;
    }

    /** The node has set the entry of a key aside. Returns the time of its change. */
    long setAside(EntryName key) {
        Long madeAt = latest.remove(key);
        if (madeAt == null) {
            return 0;
        }
        setAside.merge(key, madeAt, Math::max);
        return madeAt;
    }

    /** As {@link #had(RecordedChange)}, even if it has set the entry aside since. */
    boolean everHad(RecordedChange change) {
        return had(change) || setAside.getOrDefault(change.key, 0L) >= change.madeAt;
    }

    boolean knows(EntryName key) {
        return latest.containsKey(key);
    }

    boolean hasDeleted(RecordedChange change) {
        return deleted.getOrDefault(change.key, 0L) >= change.madeAt;
    }
}
