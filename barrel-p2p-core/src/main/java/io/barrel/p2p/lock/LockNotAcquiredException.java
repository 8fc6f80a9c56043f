package io.barrel.p2p.lock;

/**
 * A caller has not got a lock.
 *
 * @since 0.1.0+10
 */
public final class LockNotAcquiredException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Why a lock was not acquired. Later versions may add reasons. */
    public enum Reason {
        /** Another caller held it until the wait ended. */
        BUSY,
        /** No owner has answered, or this node is not running, is cut off, or has too many locks. */
        UNAVAILABLE,
        /** The thread was interrupted. Its flag is still set. */
        INTERRUPTED
    }

    private final Reason reason;

    /**
     * Creates the exception.
     *
     * @param message names the key and the cause
     */
    public LockNotAcquiredException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Why the lock was not acquired. */
    public Reason reason() {
        return reason;
    }
}
