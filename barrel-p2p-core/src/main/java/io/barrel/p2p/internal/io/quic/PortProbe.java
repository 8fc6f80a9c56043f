package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.ClosedPortDetector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A short-lived UDP socket that is connected to a peer's port. The kernel reports ICMP errors only to connected
 * sockets, with their next read or write. Confined to the loop.
 */
final class PortProbe implements ClosedPortDetector.Probe {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.KeepAlive");

    private final DatagramChannel socket;
    private final InetSocketAddress peer;
    private boolean refused;

    private PortProbe(DatagramChannel socket, InetSocketAddress peer) {
        this.socket = socket;
        this.peer = peer;
    }

    /** Opens a socket at any port of that local address; null if that fails. */
    static @Nullable PortProbe open(InetAddress local, InetSocketAddress peer) {
        PortProbe probe = null;
        try {
            probe = new PortProbe(DatagramChannel.open(), peer);
            probe.socket.configureBlocking(false);
            if (!local.isAnyLocalAddress()) {
                probe.socket.bind(new InetSocketAddress(local, 0));
            }
            probe.socket.connect(peer);
            return probe;
        } catch (IOException | UnsupportedAddressTypeException e) {
            logFailure(peer, e);
            if (probe != null) {
                probe.close();
            }
            return null;
        }
    }

    /** One byte of zero is no QUIC packet (RFC 9000, section 17.3.1), and is not answered. */
    @Override
    public void send() {
        try {
            socket.write(ByteBuffer.allocate(1));
        } catch (IOException e) {
            onFailure(e);
        }
    }

    @Override
    public boolean isRefused() {
        try {
            socket.read(ByteBuffer.allocate(1));
        } catch (IOException e) {
            onFailure(e);
        }
        return refused;
    }

    /** Other errors, such as "host unreachable", say nothing about the process. */
    private void onFailure(IOException failure) {
        if (failure instanceof PortUnreachableException) {
            refused = true;
        } else {
            logFailure(peer, failure);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            logFailure(peer, e);
        }
    }

    static void logFailure(InetSocketAddress peer, Exception failure) {
        log.atDebug().addKeyValue("peer", peer).setCause(failure).log("The port of a peer cannot be probed");
    }
}
