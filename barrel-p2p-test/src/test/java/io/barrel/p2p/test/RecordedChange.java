package io.barrel.p2p.test;

import io.barrel.p2p.test.RecordedChange.EntryName;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One write, removal, {@code clear}, schedule, cancel or firing, as the application saw it. Times are true times. */
final class RecordedChange {

    static final long NEVER = Long.MAX_VALUE;

    final EntryName key;

    /** Unique in a run; null for a removal. */
    final @Nullable String value;

    /** The disk of the node that got the request. */
    final DiskHistory origin;

    /** How long it leaves its key with a value; null if no time ends it. */
    @Nullable
    Duration lasts;

    /** When a cancel was called that had to wait for synchronization. */
    long calledAt = NEVER;

    /** When the node carried it out. Of two changes of a key the later one wins. */
    long madeAt = NEVER;

    /** The same, unless a wrong clock may have stamped it: then it is ordered anywhere between the two. */
    long madeUntil = NEVER;

    /** The virtual time at which it was made. */
    long tick;

    /** By how much the clock of its node was ahead, and how much of that the node was allowed to believe. */
    long clockAhead;

    long believedAhead;

    /** The latest time that a node was allowed to believe while it existed. */
    long believedTime;

    /** When its reminder is due. */
    long dueAt = NEVER;

    /** If it is a firing, the change that scheduled the reminder. */
    @Nullable
    RecordedChange finishes;

    /** From when on it leaves its key without a value: at once, by its time to live, or because its reminder fired. */
    long endsAt = NEVER;

    boolean acknowledged;

    /** Its last copy was on a node stopped gracefully beside a reachable peer, so no lost disk excuses its loss. */
    boolean owed;

    /** Null while its tombstone must be kept; then the keys that may have an older value again, with the reason. */
    @Nullable
    Map<EntryName, Exemption> outlived;

    RecordedChange(EntryName key, @Nullable String value, DiskHistory origin) {
        this.key = key;
        this.value = value;
        this.origin = origin;
    }

    /** The key of a map, or the name of a reminder. The empty name stands for the whole map. */
    record EntryName(String space, String name) {

        /** The topic of all reminders; any other space is a map. */
        static final String REMINDERS = "reminders";

        boolean isReminder() {
            return space.equals(REMINDERS);
        }

        EntryName all() {
            return new EntryName(space, "");
        }

        @Override
        public String toString() {
            return space + "/" + name.replace("_", "");
        }
    }

    void made(long from, long until) {
        madeAt = from;
        madeUntil = until;
        if (lasts != null) {
            endsAt = from + lasts.toMillis();
        }
    }

    /** Whether it ends or replaces a value, whatever the clocks were. */
    boolean supersedes(RecordedChange write) {
        return finishes == write
                || madeAt > write.madeUntil
                || (origin == write.origin && finishes == null && madeAt > write.madeAt && write.believedAhead >= 0);
    }

    /** The time from which the retention of its tombstone counts. */
    long retainedFrom() {
        return finishes == null ? Math.min(madeAt, calledAt) : endsAt;
    }

    @Override
    public String toString() {
        return (finishes != null ? "firing" : value == null ? "removal" : value.strip()) + " of " + key + " on n"
                + origin.node + " at " + madeAt + (acknowledged ? "" : ", not acknowledged")
                + (owed ? ", not handed over" : "");
    }
}
