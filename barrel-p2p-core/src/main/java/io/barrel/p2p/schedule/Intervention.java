package io.barrel.p2p.schedule;

/**
 * What is to be done about a run that is under way on this node.
 *
 * @param result what the run counts as from now on, however it ends
 * @param ranMillis how long it has taken so far
 */
record Intervention(Kind kind, Result result, long ranMillis) {

    /** This node stops. */
    static final Intervention STOP = new Intervention(Kind.INTERRUPT, Result.PUT_BACK, 0);

    /** The steps, in the order in which they may follow each other. */
    enum Kind {
        /** It takes too long, and has no timeout. */
        WARN,
        INTERRUPT,
        /** It ignores its interrupt, and nobody waits for it any longer. */
        ABANDON
    }
}
