package io.barrel.p2p.lock;

import io.barrel.p2p.internal.base.text.LogSafeText;

/**
 * A caller no longer holds a lock, so another one may have held it meanwhile.
 *
 * @since 0.1.0+10
 */
public final class LockLostException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates the exception for the lock with that key. */
    public LockLostException(String key) {
        super(
                "The lock " + LogSafeText.of(key)
                        + " is no longer held: it was closed, or this node has paused, was cut off from its cluster or has stopped. Another caller may have held it meanwhile");
    }
}
