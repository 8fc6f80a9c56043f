package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Imports entries into a state, and records the outcome of each. */
public final class ImportCommand implements StateCommand {

    private final EntryFormat format;
    private final List<ReplicaEntry> entries;
    private final boolean overwrite;
    private final long snapshotAt;
    private final List<Result> results = new ArrayList<>();
    private final Map<ReplicaEntry, Integer> maxEntries = new HashMap<>();

    /** What became of an entry. */
    public enum Outcome {
        /** It was written and is broadcast. */
        IMPORTED,
        /** The state has it already. */
        UNCHANGED,
        /** The state has a later write or removal of its key. */
        SUPERSEDED,
        /** The state lacks it, and may have dropped the tombstone of its removal. */
        OUTDATED,
        /** It cannot be written. */
        REFUSED
    }

    /**
     * What became of an entry.
     *
     * @param outcome what became of it
     * @param reason why it was refused; empty if it was not
     */
    public record Result(Outcome outcome, String reason) {}

    /** The state that takes the entries. */
    @FunctionalInterface
    public interface Target {

        /** Writes and broadcasts an entry, within the limits of any write: with its version, or as a new write. */
        CommandResult write(ReplicaEntry entry, boolean asNew);
    }

    /**
     * Creates a command.
     *
     * @param entries as the format has read them, with versions unless {@code overwrite} is set
     * @param overwrite whether they are written as new
     * @param snapshotAt when their source had them, in milliseconds since 1970; {@link Long#MAX_VALUE} if none is to
     *     count as outdated
     */
    public ImportCommand(EntryFormat format, List<ReplicaEntry> entries, boolean overwrite, long snapshotAt) {
        this.format = format;
        this.entries = entries;
        this.overwrite = overwrite;
        this.snapshotAt = snapshotAt;
        entries.forEach(entry -> maxEntries.put(entry, format.maxEntries(entry)));
    }

    /** As {@link EntryFormat#maxEntries}, which must not be called on the loop. */
    public int maxEntries(ReplicaEntry entry) {
        return maxEntries.getOrDefault(entry, Integer.MAX_VALUE);
    }

    @Override
    public String stateName() {
        return format.stateName();
    }

    @Override
    public int size() {
        return entries.stream().mapToInt(ReplicaEntry::bytes).sum();
    }

    /**
     * Applies it. On the loop.
     *
     * @param isCleared whether a later removal of many keys covers an entry
     */
    public CommandResult apply(Replica replica, Predicate<ReplicaEntry> isCleared, Target target, StatePorts ports) {
        for (ReplicaEntry entry : entries) {
            if (overwrite) {
                results.add(result(target.write(entry, true)));
            } else if (isCleared.test(entry)) {
                results.add(new Result(Outcome.SUPERSEDED, ""));
            } else if (isOutdated(entry, replica)) {
                results.add(new Result(Outcome.OUTDATED, ""));
            } else {
                results.add(merge(entry, replica.get(entry.key()), target, ports));
            }
        }
        return CommandResult.DONE;
    }

    /** A removal that the source has missed is later than the entry and the snapshot, and so is its tombstone. */
    private boolean isOutdated(ReplicaEntry entry, Replica replica) {
        long writtenAt = HybridClock.millis(ReplicaPolicy.timestamp(entry.version(), 0));
        long horizon = replica.sync().horizon();
        return horizon != 0 && Math.max(writtenAt, snapshotAt) <= horizon && replica.get(entry.key()) == null;
    }

    private Result merge(ReplicaEntry entry, @Nullable ReplicaEntry existing, Target target, StatePorts ports) {
        HybridClock clock = ports.clock();
        long timestamp = ReplicaPolicy.timestamp(entry.version(), 0);
        if (clock.isAhead(timestamp)) {
            return new Result(
                    Outcome.REFUSED, "Its version is ahead of the clock of this node; import it with overwrite");
        }
        int order = existing == null
                ? 1
                : ByteString.unsignedLexicographicalComparator().compare(entry.version(), existing.version());
        if (order < 0) {
            return new Result(Outcome.SUPERSEDED, "");
        }
        if (existing != null && order == 0) {
            return compare(entry, existing, ports.wallMillis().getAsLong());
        }
        // What this node writes later must win against it.
        clock.observe(timestamp);
        return result(target.write(entry, false));
    }

    /** Compares two entries of the same version by their lines, because these leave out what does not matter. */
    private Result compare(ReplicaEntry entry, ReplicaEntry existing, long now) {
        if (entry.equals(existing)
                || String.valueOf(format.write(entry, now)).equals(String.valueOf(format.write(existing, now)))) {
            return new Result(Outcome.UNCHANGED, "");
        }
        return new Result(
                Outcome.REFUSED,
                "It differs from the entry that has the same version; import an edited line with overwrite");
    }

    private static Result result(CommandResult commandResult) {
        return commandResult.outcome() == CommandResult.Outcome.DONE
                ? new Result(Outcome.IMPORTED, "")
                : new Result(Outcome.REFUSED, "It cannot be written: " + commandResult.detail());
    }

    /** The outcome of each entry, in their order, once the command has completed. */
    public List<Result> results() {
        return results;
    }
}
