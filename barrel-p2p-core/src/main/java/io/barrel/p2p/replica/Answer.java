package io.barrel.p2p.replica;

/**
 * The result of a {@link Command}.
 *
 * @param outcome whether it was applied
 * @param detail why it was not, as a part of a sentence; empty if it was
 */
public record Answer(Outcome outcome, String detail) {

    /** It was applied on this node, and is sent to the others. */
    public static final Answer DONE = new Answer(Outcome.DONE, "");

    /** It was refused, because the node has begun to hand its entries over. */
    public static final Answer STOPPING = refused("this node is stopping");

    /** Whether a command was applied. */
    public enum Outcome {
        /** It was applied. */
        DONE,
        /** The cluster has no capacity for it. */
        FULL,
        /** It is not possible, now or later. */
        REFUSED
    }

    /** There is no capacity for it. */
    public static Answer full(String detail) {
        return new Answer(Outcome.FULL, detail);
    }

    /** It is not possible. */
    public static Answer refused(String detail) {
        return new Answer(Outcome.REFUSED, detail);
    }
}
