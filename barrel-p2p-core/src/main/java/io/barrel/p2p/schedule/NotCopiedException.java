package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;

/**
 * A reminder is on the disk of this node and on its way to the others, but none of them has confirmed that it is on its
 * disk, too. The reminder holds; scheduling it again asks them again.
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
