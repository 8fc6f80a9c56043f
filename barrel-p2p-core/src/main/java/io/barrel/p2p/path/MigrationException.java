package io.barrel.p2p.path;

import java.util.Locale;

/**
 * A link was not moved to another port. If there is a link, it continues as before. The text names the other node and
 * says why, on one line.
 */
public final class MigrationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** A failure for that reason; the text is for people. */
    public MigrationException(Reason reason, String text) {
        super(text);
        this.reason = reason;
    }

    /** Why the link was not moved. */
    public Reason reason() {
        return reason;
    }

    /** Why a link is not moved. */
    public enum Reason {
        /** This node has no link to the other one, or the link has ended meanwhile. */
        NOT_LINKED,
        /** Other nodes relay the packets, over links of their own. */
        RELAYED,
        /** No longer reported: every peer moves a link when it is asked. */
        UNSUPPORTED,
        /** The link is being moved already, or there is no port for it: {@link Paths#migrate} has limits. */
        REFUSED,
        /** The nodes did not reach each other at the new port in time. */
        TIMEOUT;

        /** The word used in metrics, such as {@code not_linked}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
