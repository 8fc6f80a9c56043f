package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;

/**
 * A reminder is on the disk of this node and is being replicated, but no other node has acknowledged a copy on its own
 * disk. The reminder stays scheduled; scheduling it again asks them again.
 */
public final class NotCopiedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public NotCopiedException(String message) {
        super(message);
    }
}
