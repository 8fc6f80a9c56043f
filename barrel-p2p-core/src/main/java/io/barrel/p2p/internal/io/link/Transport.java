package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.ByteBuffer;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * One UDP port over which authenticated links to peers are dialled and accepted. Every method is called on the
 * {@link #loop}, unless it says otherwise.
 */
public interface Transport extends AutoCloseable {

    /** The address the socket is bound to; if the configured port is 0, this has the real one. Any thread. */
    PeerAddress boundAddress();

    /** Name and version of the QUIC codec; empty for a transport without one. Any thread. */
    default Optional<String> quicCodec() {
        return Optional.empty();
    }

    /** The loop of this transport, on which its {@link TransportListener} is called. Any thread. */
    Loop loop();

    /**
     * Dials a peer. Ends in exactly one call of {@link TransportListener#linkUp} or
     * {@link TransportListener#dialFailed} with this request, never within this call.
     */
    void dial(DialRequest request);

    /**
     * Takes a packet that other nodes passed on, as if it had come from the socket; it is processed after this call.
     *
     * @param route from this node to the one the packet comes from
     * @param packet is copied
     */
    void receive(Route route, ByteBuffer packet);

    /**
     * Presents another certificate on every connection that begins after this call; those that are open keep theirs,
     * and their links are {@link Link#isOutdated}. Any thread.
     *
     * @param key the key of the certificate
     * @param certificate no other node may use it
     * @throws IllegalArgumentException if TLS cannot use them; the previous certificate stays in use
     */
    void certificate(PrivateKey key, X509Certificate certificate);

    /** Counts since start. Any thread. */
    TransportStatistics statistics();

    /**
     * Sends a goodbye with the reason on every link, awaits acknowledgements for at most {@code graceMillis}, then
     * closes the socket and the loop. Any thread but the loop; returns when the socket is closed; idempotent.
     */
    void close(CloseReason reason, long graceMillis);

    @Override
    default void close() {
        close(CloseReason.SHUTDOWN, 500);
    }
}
