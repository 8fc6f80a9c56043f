package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.transport.DatagramRelay;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.transport.PathConfig;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link Transport} is set up.
 *
 * @param bindAddress the address of the UDP socket, an IP literal or a name of this host
 * @param port its port, 0 for any free one
 * @param privateKey the key of the certificate
 * @param certificate this node's TLS certificate; no other node may use it
 * @param link how soon a silent peer counts as lost
 * @param handshakeTimeout timeout of one authentication, from the QUIC connection to the link
 * @param maxPendingHandshakes inbound connections that may be unauthenticated at once, at least 1
 * @param retryAbove pending inbound connections above which new ones must prove their address by a retry token
 * @param path whether links keep the address of this host that they began with
 * @param relay over which some nodes are dialled; null if all are dialled themselves
 * @param failed called on any thread after a fatal internal error: the node must stop
 */
public record TransportConfig(
        String bindAddress,
        int port,
        PrivateKey privateKey,
        X509Certificate certificate,
        LinkConfig link,
        Duration handshakeTimeout,
        int maxPendingHandshakes,
        int retryAbove,
        PathConfig path,
        @Nullable DatagramRelay relay,
        Consumer<Throwable> failed) {

    /** The text of the record, without the key. */
    @Override
    public String toString() {
        return "TransportConfig[" + bindAddress + ":" + port + ", link=" + link + ", handshakeTimeout="
                + handshakeTimeout + ", maxPendingHandshakes=" + maxPendingHandshakes + ", retryAbove=" + retryAbove
                + "]";
    }
}
