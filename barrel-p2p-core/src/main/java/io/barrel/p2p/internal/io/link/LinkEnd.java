package io.barrel.p2p.internal.io.link;

/**
 * How a link ended.
 *
 * @param by who ended it
 * @param reason the reason given; {@link CloseReason#NONE} when it was lost
 */
public record LinkEnd(By by, CloseReason reason) {

    /** Who ended a link. */
    public enum By {
        /** This node. */
        US,
        /** The peer sent a goodbye or closed the connection. */
        PEER,
        /** The peer's host reports that its port is closed: the process has ended. */
        HOST,
        /** Nobody: idle timeout, or a connection error. */
        LOST
    }

    /**
     * Whether a peer that was refused for its cookie may dial again with another. One that has no other closes with
     * {@link CloseReason#AUTHENTICATION} as soon as it has read the refusal. One that stops, or that has another link
     * by now, has revealed nothing about its cookies.
     */
    public boolean mayRetryWithAnotherCookie() {
        return by != By.PEER || reason != CloseReason.AUTHENTICATION;
    }

    /** Whether neither end meant to disconnect, so that another link may replace this one. */
    boolean isRecoverable() {
        return switch (by) {
            case US, HOST -> false;
            case LOST -> true;
            case PEER ->
                switch (reason) {
                    case SHUTDOWN, REJECTED, STALE_INCARNATION, IDLE -> false;
                    default -> true;
                };
        };
    }
}
