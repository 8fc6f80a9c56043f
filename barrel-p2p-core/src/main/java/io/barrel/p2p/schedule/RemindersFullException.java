package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;

/**
 * A reminder was not scheduled because the cluster has the maximum number of reminders, or because maps and reminders
 * have used up their share of the heap. Nothing changed.
 */
public final class RemindersFullException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public RemindersFullException(String message) {
        super(message);
    }
}
