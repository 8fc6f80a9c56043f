package io.barrel.p2p.replica;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.shaded.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Imports entries into a state, and records the outcome of each. */
public final class ImportCommand implements Command {

    private final EntryFormat format;
    private final List<ReplicaEntry> entries;
    private final boolean overwrite;
    private final List<Result> results = new ArrayList<>();

    /** What became of an entry. */
    public enum Outcome {
        /** It was written and is broadcast. */
        IMPORTED,
        /** The state has it already. */
        UNCHANGED,
        /** The state has a later write or removal of its key. */
        SUPERSEDED,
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
        Answer write(ReplicaEntry entry, boolean asNew);
    }

    /**
     * Creates a command.
     *
     * @param entries as the format has read them, with versions unless {@code overwrite} is set
     * @param overwrite whether they are written as new
     */
    public ImportCommand(EntryFormat format, List<ReplicaEntry> entries, boolean overwrite) {
        this.format = format;
        this.entries = entries;
        this.overwrite = overwrite;
    }

    @Override
    public String part() {
        return format.part();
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
    public Answer apply(Replica replica, Predicate<ReplicaEntry> isCleared, Target target, PartPorts ports) {
        for (ReplicaEntry entry : entries) {
            if (overwrite) {
                results.add(result(target.write(entry, true)));
            } else if (isCleared.test(entry)) {
                results.add(new Result(Outcome.SUPERSEDED, ""));
            } else {
                results.add(merge(entry, replica.get(entry.key()), target, ports));
            }
        }
        return Answer.DONE;
    }

    private Result merge(ReplicaEntry entry, @Nullable ReplicaEntry held, Target target, PartPorts ports) {
        HybridClock clock = ports.clock();
        long stamp = ReplicaPolicy.stamp(entry.version(), 0);
        if (clock.isAhead(stamp)) {
            return new Result(
                    Outcome.REFUSED, "Its version is ahead of the clock of this node; import it with overwrite");
        }
        int order = held == null
                ? 1
                : ByteString.unsignedLexicographicalComparator().compare(entry.version(), held.version());
        if (order < 0) {
            return new Result(Outcome.SUPERSEDED, "");
        }
        if (held != null && order == 0) {
            return compare(entry, held, ports.wallMillis().getAsLong());
        }
        // What this node writes later must win against it.
        clock.observe(stamp);
        return result(target.write(entry, false));
    }

    /** Compares two entries of the same version by their lines, because these leave out what does not matter. */
    private Result compare(ReplicaEntry entry, ReplicaEntry held, long now) {
        if (entry.equals(held)
                || String.valueOf(format.write(entry, now)).equals(String.valueOf(format.write(held, now)))) {
            return new Result(Outcome.UNCHANGED, "");
        }
        return new Result(
                Outcome.REFUSED,
                "It differs from the entry that has the same version; import an edited line with overwrite");
    }

    private static Result result(Answer answer) {
        return answer.outcome() == Answer.Outcome.DONE
                ? new Result(Outcome.IMPORTED, "")
                : new Result(Outcome.REFUSED, "It cannot be written: " + answer.detail());
    }

    /** The outcome of each entry, in their order, once the command has completed. */
    public List<Result> results() {
        return results;
    }
}
