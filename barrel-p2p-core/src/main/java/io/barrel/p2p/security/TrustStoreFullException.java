package io.barrel.p2p.security;

import io.barrel.p2p.internal.base.InternalApi;

/** The trust store is full. */
public final class TrustStoreFullException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public TrustStoreFullException(int maxPins) {
        super("the trust store holds auth.max-pins=" + maxPins
                + " pins: remove pins of nodes that are gone, or raise auth.max-pins");
    }
}
