package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.io.link.Transport;
import io.barrel.p2p.internal.io.link.TransportListener;
import io.barrel.p2p.internal.protocol.handshake.Authenticator;

/**
 * A transport that is bound to its port but does not accept connections yet.
 *
 * @param transport the bound transport
 * @param opener opens it
 */
public record BoundTransport(Transport transport, Opener opener) {

    /** Opens a bound transport. */
    @FunctionalInterface
    public interface Opener {

        /**
         * Accepts links and dials from now on. Must be called once.
         *
         * @param authenticator authenticates connections; called on the loop
         * @param listener notified of link events; called on the loop
         */
        void open(Authenticator authenticator, TransportListener listener);
    }
}
