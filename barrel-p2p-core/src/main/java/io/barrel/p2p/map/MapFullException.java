package io.barrel.p2p.map;

import io.barrel.p2p.internal.base.InternalApi;

/**
 * A value was not written, because its map, or all maps together, have the maximum number of keys, or because maps and
 * reminders have used up their share of the heap. Removals, and values that are no larger than those they replace, are
 * still accepted.
 */
public final class MapFullException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public MapFullException(String message) {
        super(message);
    }
}
