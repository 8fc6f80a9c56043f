package io.barrel.p2p.stream;

import java.util.Locale;

/** Why a stream could not be opened, or ended early. */
public enum StreamFailure {
    /** No member has that name, or it cannot be reached. */
    UNREACHABLE,
    /** The other node runs a version without streams. */
    UNSUPPORTED,
    /** The other node accepts no streams with this tag. */
    NO_HANDLER,
    /** The other node has too many streams, or is stopping. */
    REFUSED,
    /** The other node did not accept the stream in time. */
    TIMEOUT,
    /** One of the applications reset the stream, or closed it before it had read everything. */
    RESET,
    /** Nothing was sent or read for longer than the idle timeout. */
    IDLE,
    /** The stream lasted longer than its lifetime. */
    EXPIRED,
    /** The other node has terminated or cannot be reached any more. */
    LOST,
    /** This node has too many streams, or the application writes without waiting. */
    OVERLOADED,
    /** One of the two nodes is stopping, or this one is not running. */
    STOPPED;

    /** Whether streams that are open can end with it. */
    public boolean endsStreams() {
        return switch (this) {
            case RESET, IDLE, EXPIRED, LOST, OVERLOADED, STOPPED -> true;
            case UNREACHABLE, UNSUPPORTED, NO_HANDLER, REFUSED, TIMEOUT -> false;
        };
    }

    /** The word for it in metrics, such as {@code no_handler}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
