package io.barrel.p2p.internal.state.task;

/**
 * An action on a run that is in progress on this node: warn, interrupt or abandon.
 *
 * @param result what the run counts as from now on, however it ends
 * @param ranMillis how long it has taken so far
 */
public record WatchdogAction(Kind kind, RunResult result, long ranMillis) {

    /** This node stops, or has lost the lease of the job. */
    public static final WatchdogAction STOP = new WatchdogAction(Kind.INTERRUPT, RunResult.REQUEUED, 0);

    /** The steps, in the order in which they may follow each other. */
    public enum Kind {
        /** The run takes too long, and has no timeout. */
        WARN,
        INTERRUPT,
        /** The run ignores its interrupt, and nobody waits for it any longer. */
        ABANDON
    }
}
