package io.barrel.p2p.engine;

import io.barrel.p2p.security.Authenticator;
import io.barrel.p2p.transport.Transport;
import io.barrel.p2p.transport.TransportListener;

/**
 * A transport that is bound to its port but does not accept connections yet.
 *
 * @param transport the bound transport
 * @param door opens it
 */
public record BoundTransport(Transport transport, Door door) {

    /** Opens a bound transport. */
    @FunctionalInterface
    public interface Door {

        /**
         * Accepts links and dials from now on. Must be called once.
         *
         * @param authenticator authenticates connections; called on the loop
         * @param listener notified of link events; called on the loop
         */
        void open(Authenticator authenticator, TransportListener listener);
    }
}
