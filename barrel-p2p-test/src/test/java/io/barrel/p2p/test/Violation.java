package io.barrel.p2p.test;

/** A guarantee that a simulated deployment has violated. */
record Violation(Kind kind, String detail) {

    enum Kind {
        /** An acknowledged entry is missing, and a node has deleted it from its disk. */
        DELETED,
        /** An acknowledged entry is missing, though no node has deleted it. */
        MISSING,
        /** A key has a value that an acknowledged change has removed or replaced, or that has expired. */
        WITHOUT_EFFECT,
        /** A node woke from a pause and fired a reminder that was cancelled or finished. */
        FIRED_AFTER_PAUSE,
        /** A node reported that it is synchronized, and lacked what it could have had. */
        SYNCHRONIZED_EARLY,
        NEVER_SYNCHRONIZED,
        NEVER_STOPPED,
        /** A node set entries aside outside of the one case in which it may. */
        SET_ASIDE,
        /** A machine has thrown an exception. */
        DEFECT
    }

    @Override
    public String toString() {
        return kind + ": " + detail;
    }
}
