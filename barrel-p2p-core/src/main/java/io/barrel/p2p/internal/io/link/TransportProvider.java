package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.protocol.handshake.Authenticator;

/**
 * The QUIC transport on one codec. The core has that of Netty's incubator; one that {@link java.util.ServiceLoader}
 * finds takes its place. Thread-safe.
 */
public interface TransportProvider {

    /**
     * Binds the socket.
     *
     * @throws NodeStartException if binding fails, or the codec or its native library is missing; nothing stays open
     */
    Bound bind(TransportConfig config);

    /** A transport whose socket is bound but not read, so the caller can prepare everything on its {@link #loop}. */
    interface Bound extends Transport {

        /**
         * Starts receiving: from now on peers can dial this node and its own dials are answered. Any thread; call once.
         *
         * @param authenticator authenticates connections; called on the loop
         * @param listener notified of link events; called on the loop
         */
        void open(Authenticator authenticator, TransportListener listener);
    }
}
