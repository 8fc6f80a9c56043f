package io.barrel.p2p.store;

import io.barrel.p2p.map.MapsReplica;
import io.barrel.p2p.replica.DurablePart;
import io.barrel.p2p.replica.PartPort;
import io.barrel.p2p.replica.SyncView;
import io.barrel.p2p.schedule.ScheduleReplica;
import java.util.function.ToLongFunction;

/** The combined synchronization status of the replicated states that are kept on disk. Any thread. */
public record DurableParts(SyncView maps, SyncView reminders) {

    /** Those of a node. */
    public static DurableParts of(PartPort node) {
        return new DurableParts(
                node.part(MapsReplica.NAME, DurablePart.class).sync(),
                node.part(ScheduleReplica.NAME, DurablePart.class).sync());
    }

    /** What the log calls the content of a replicated state. */
    public static String noun(String part) {
        return part.equals(MapsReplica.NAME) ? "maps" : "reminders and jobs";
    }

    /** The phase of the one that is behind. */
    public SyncView.Phase phase() {
        return maps.phase().compareTo(reminders.phase()) < 0 ? maps.phase() : reminders.phase();
    }

    /** How much they hold, as a part of a sentence. */
    public String counts() {
        return (maps.entries() - maps.tombstones()) + " keys of maps, " + (reminders.entries() - reminders.tombstones())
                + " reminders and jobs, and " + sum(SyncView::tombstones) + " removals";
    }

    /** The sum of one of their numbers. */
    public long sum(ToLongFunction<SyncView> number) {
        return number.applyAsLong(maps) + number.applyAsLong(reminders);
    }

    /** Why this node cannot be synchronized while one of them is full, and what to do. */
    public String tooLarge() {
        return "This node cannot hold the maps and reminders of its cluster: "
                + maps.memory().full()
                + ". It stays unsynchronized, runs no jobs or reminders, and takes no hand-over, until it is restarted"
                + " with more or entries are removed";
    }
}
