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
        /** A change that a node acknowledged while its clock was wrong is missing or without effect. */
        LOST_BY_CLOCK,
        /** A removed key, or a cancelled or finished reminder, is back after the retention of its tombstone. */
        CAME_BACK,
        /** A node fired a reminder that was cancelled or finished according to its disk, or to all its peers. */
        FIRED_AGAIN,
        FIRED_EARLY,
        /** A replacement costs more after many others. */
        GROWING_COST,
        /** A node counts more heap than its live entries need. */
        HEAP_KEPT,
        /** The nodes keep sending although nothing changes. */
        NEVER_QUIET,
        /** A node reported that it is synchronized, and lacked what it could have had. */
        SYNCHRONIZED_EARLY,
        NEVER_SYNCHRONIZED,
        /** A start went on without any of the nodes that stopped last, or still waited with all of them. */
        WRONG_START,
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
