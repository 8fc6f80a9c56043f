package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.HandshakeBacklog;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Applies a {@link HandshakeBacklog} to the node's sockets. On the loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a marker that cannot be sent is lost
final class HandshakeShedder {

    /** No QUIC packet or probe of a port has this size. */
    private static final int MARKER_BYTES = Long.BYTES;

    private final HandshakeBacklog backlog = new HandshakeBacklog();
    private final ConnectionRegistry connections;

    HandshakeShedder(ConnectionRegistry connections) {
        this.connections = connections;
    }

    /** Whether to drop a packet that belongs to no connection, because it is a marker or is shed. */
    boolean drops(DatagramPacket packet) {
        ByteBuf content = packet.content();
        if (content.readableBytes() == MARKER_BYTES) {
            backlog.onMarker(content.readLong());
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
        Channel socket = connections.sockets().socketFor(peer);
        InetSocketAddress local = (InetSocketAddress) socket.localAddress();
        InetSocketAddress self = local.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), local.getPort())
                : local;
        socket.writeAndFlush(new DatagramPacket(Unpooled.copyLong(number), self));
    }
}
