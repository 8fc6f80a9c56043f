package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link StateCommand}.
 *
 * @param outcome whether it was applied
 * @param detail why it was not, as a part of a sentence; empty if it was
 * @param limit the limit that has refused it, if operators must know
 */
public record CommandResult(
        Outcome outcome, String detail, @Nullable CapacityLimit limit) {

    /** It was applied on this node, and is sent to the others. */
    public static final CommandResult DONE = new CommandResult(Outcome.DONE, "");

    /** It was refused, because the node has begun to hand its entries over. */
    public static final CommandResult STOPPING = refused("this node is stopping");

    /** It was refused, because it might have no effect with the timestamp that it would get. */
    public static final CommandResult WRONG_CLOCK =
            refused("the clock of this node is off by more than barrel.p2p.replica.max-clock-skew; run NTP");

    /** It was refused, because no member would accept it from this process. */
    public static final CommandResult DISPLACED =
            refused("a later start of this node, with the same name, has taken its place in the cluster");

    /** It was refused, because it would be stored among the entries of another cluster. */
    public static final CommandResult FOREIGN_DATA =
            refused("the stored data belongs to another cookie; see the problem foreign_data");

    /** Whether a command was applied. */
    public enum Outcome {
        /** It was applied. */
        DONE,
        /** The cluster has no capacity for it. */
        FULL,
        /** It is not possible, now or later. */
        REFUSED
    }

    /** A result that names no limit. */
    public CommandResult(Outcome outcome, String detail) {
        this(outcome, detail, null);
    }

    /** It does not fit into the share of the heap. */
    public static CommandResult full(MemoryBudget memory) {
        return full(memory.exhaustedMessage(), CapacityLimit.ofHeap(memory));
    }

    /** It would exceed a limit. */
    public static CommandResult full(String detail, CapacityLimit limit) {
        return new CommandResult(Outcome.FULL, detail, limit);
    }

    /** There is no capacity for it, and the caller falls back or tries again. */
    public static CommandResult full(String detail) {
        return new CommandResult(Outcome.FULL, detail);
    }

    /** It is not possible. */
    public static CommandResult refused(String detail) {
        return new CommandResult(Outcome.REFUSED, detail);
    }
}
