package io.barrel.p2p.engine;

import java.util.Locale;

/** The state of a node. */
public enum NodeState {
    /** Not started, or stopped. */
    STOPPED,
    /** It has had no neighbour yet, or the last one is known to be gone. Contacts are being tried. */
    JOINING,
    /** It knows no contact: a first node that others may join. */
    ALONE,
    /** It has at least one neighbour. */
    JOINED,
    /**
     * It lost its last neighbour, which neither left gracefully nor is known to have terminated. Contacts are retried
     * indefinitely. The state also ends if the member list shows later that the peer has left.
     */
    ISOLATED,
    /** It left the overlay on request, and still runs. */
    LEFT;

    private final String word = name().toLowerCase(Locale.ROOT);

    /** The word used in metrics and JSON, such as {@code joined}. */
    public String word() {
        return word;
    }
}
