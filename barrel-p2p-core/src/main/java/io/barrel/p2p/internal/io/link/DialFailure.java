package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.wire.AuthFailure;
import org.jspecify.annotations.Nullable;

/**
 * Why a dial ended without a link.
 *
 * @param kind what stopped it
 * @param authentication the reason when {@code kind} is {@link Kind#AUTHENTICATION}, else null
 * @param detail for a log line
 * @param responded whether the dialled node answered: it refused this node, or was refused by it
 */
public record DialFailure(Kind kind, @Nullable AuthFailure authentication, String detail, boolean responded) {

    /**
     * A failure whose {@code responded} follows from the reason: true if the dialled node itself took part in an
     * authentication.
     */
    public DialFailure(Kind kind, @Nullable AuthFailure authentication, String detail) {
        this(
                kind,
                authentication,
                detail,
                authentication != null
                        && authentication != AuthFailure.HANDSHAKE_TIMEOUT
                        && authentication != AuthFailure.NAME_MISMATCH
                        && authentication != AuthFailure.SELF);
    }

    /** Whether one of the two nodes refused the other, as opposed to a fault. */
    public boolean isRefusal() {
        return authentication != null
                && authentication != AuthFailure.HANDSHAKE_TIMEOUT
                && authentication != AuthFailure.INTERNAL_ERROR;
    }

    /** What stopped a dial. */
    public enum Kind {
        /** The host name did not resolve. */
        UNRESOLVED,
        /** Nothing answered within the timeout, or the TLS handshake failed. */
        UNREACHABLE,
        /** The authentication failed. */
        AUTHENTICATION,
        /** The transport is closing or has no capacity for a further dial. */
        REFUSED
    }
}
