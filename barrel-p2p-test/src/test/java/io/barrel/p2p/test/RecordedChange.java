package io.barrel.p2p.test;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One write, removal, {@code clear}, schedule or cancel, as its caller saw it. Times are those of the wall clocks. */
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

    /** From when on it leaves its key without a value: at once, by its time to live, or because its reminder fired. */
    long endsAt = NEVER;

    boolean acknowledged;

    /** Its last copy was on a node that stopped in order beside a reachable peer, so no destroyed disk excuses its loss. */
    boolean owed;

    /** Null until its tombstone is older than the retention; then the keys of which a copy that was apart had an older value. */
    @Nullable
    Set<EntryName> outlived;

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
            return space + "/" + name;
        }
    }

    void made(long at) {
        madeAt = at;
        if (lasts != null) {
            endsAt = at + lasts.toMillis();
        }
    }

    /** Its tombstone may be dropped from now on. Returns the set of keys for which that is an excuse, to be filled. */
    Set<EntryName> passRetention() {
        Set<EntryName> keys = new HashSet<>();
        outlived = keys;
        return keys;
    }

    @Override
    public String toString() {
        return (value == null ? "removal" : value) + " of " + key + " on n" + origin.node + " at " + madeAt
                + (acknowledged ? "" : ", not acknowledged") + (owed ? ", not handed over" : "");
    }
}
