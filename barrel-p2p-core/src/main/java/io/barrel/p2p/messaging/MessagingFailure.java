package io.barrel.p2p.messaging;

import java.util.Locale;

/** Why a message was not delivered or not answered. */
public enum MessagingFailure {
    /** No member has that name. */
    UNKNOWN_NODE,
    /** The node could not be reached, or terminated meanwhile; the message may have been handled. */
    UNREACHABLE,
    /** No reply arrived in time; the message may have been handled. */
    TIMEOUT,
    /** The node did not accept the message, and has not handled it. */
    REJECTED,
    /** The payload is too large. */
    TOO_LARGE,
    /** The node has no handler of that address. */
    NO_HANDLER,
    /** The handler failed, or did not run because of {@link RemoteErrorException#PAYLOAD_REFUSED}. */
    REMOTE_ERROR,
    /** Backpressure: too many messages to that node are already queued on this one. */
    OVERLOADED,
    /** This node is stopping or not running. */
    STOPPED;

    /** Whether the message may have been handled, judging by the kind of failure. */
    boolean leavesOpenWhetherHandled() {
        return this == UNREACHABLE || this == TIMEOUT || this == REMOTE_ERROR || this == STOPPED;
    }

    /** The word used in metrics, such as {@code unknown_node}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
