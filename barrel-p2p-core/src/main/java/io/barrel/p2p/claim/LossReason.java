package io.barrel.p2p.claim;

import java.util.Locale;

/** Why a node no longer holds something. Later versions may add reasons. */
public enum LossReason {
    /** The application gave it up. */
    RESIGNED,
    /** Another node has it, with a greater fencing token. */
    OUTBID,
    /** The process paused for so long that others may have taken over. */
    PAUSED,
    /** The clock of this node is so far ahead that others refuse what it claims. */
    WRONG_CLOCK,
    /** The application's fitness check reported that this node cannot do the work. */
    UNFIT,
    /** Fewer candidates are left than the application requires. */
    TOO_FEW,
    /** It was moved to another node, to spread the work. */
    MOVED,
    /** The node is stopping, or left the cluster. */
    STOPPED,
    /** The lease of an exclusive holder was not renewed, or the holder of the scope's lease no longer confirms it. */
    LEASE_EXPIRED,
    /**
     * The node is cut off from a cluster that has no database.
     *
     * @since 0.1.0+10
     */
    ISOLATED;

    /** The reason in logs, events and JSON: lower-case letters and underscores. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
