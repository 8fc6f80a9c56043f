package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.HandshakeBacklog;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;

/** Applies a {@link HandshakeBacklog} to the node's sockets. On the loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a marker that cannot be sent is lost
final class HandshakeShedder {

    /**
     * A zero and a number. No QUIC packet or probe of a port has this size. Without the zero, a marker could look like
     * a truncated Initial packet, which is dropped before it gets here.
     */
    private static final int MARKER_BYTES = 1 + Long.BYTES;

    private static final long MAX_MARKER_AGE_MILLIS = 60_000;

    private final HandshakeBacklog backlog = new HandshakeBacklog();
    private final ConnectionRegistry connections;

    /** Masks the number in a marker, so that a datagram of another sender is unlikely to hold a recent one. */
    private final long secret = ThreadLocalRandom.current().nextLong();

    HandshakeShedder(ConnectionRegistry connections) {
        this.connections = connections;
    }

    /** Whether to drop a packet that belongs to no connection, because it is a marker or is shed. */
    boolean drops(DatagramPacket packet) {
        ByteBuf content = packet.content();
        if (content.readableBytes() == MARKER_BYTES) {
            long number = content.skipBytes(1).readLong() ^ secret;
            long now = connections.loop().now();
            if (number <= now && number >= now - MAX_MARKER_AGE_MILLIS) {
                backlog.onMarker(number);
            }
            return true;
        }
        boolean shed = ConnectionDemux.isInitial(content)
                && backlog.sheds(connections.loop().now(), number -> sendMarker(number, packet.sender()));
        if (shed) {
            connections.handshakeShed();
        }
        return shed;
    }

    private void sendMarker(long number, InetSocketAddress peer) {
        AddressSockets sockets = connections.sockets();
        Channel socket = sockets.receiverOf(peer);
        ByteBuf marker = Unpooled.buffer(MARKER_BYTES).writeByte(0).writeLong(number ^ secret);
        socket.writeAndFlush(new DatagramPacket(marker, sockets.addressOf(socket)));
    }
}
