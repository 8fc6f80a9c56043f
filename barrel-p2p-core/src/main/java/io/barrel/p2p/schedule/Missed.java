package io.barrel.p2p.schedule;

/** What happens to ticks that no node could run in time, because all nodes were busy or down, or a clock was set. */
public enum Missed {
    /** Only the last one runs. {@link Occurrence#missed} returns how many were skipped. */
    ONCE,
    /** All of them run, one after the other, but at most the last 1,000. */
    ALL,
    /** The last one runs if it is less than a minute late; otherwise none does. */
    SKIP
}
