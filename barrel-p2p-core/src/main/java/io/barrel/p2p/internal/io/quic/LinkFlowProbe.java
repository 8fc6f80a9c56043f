package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.ClosedPortDetector;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import org.jspecify.annotations.Nullable;

/**
 * A probe with the addresses and ports of a link, which a firewall cannot tell from the link. Its connected socket gets
 * the ICMP errors of that flow, and also the peer's packets, which it passes to the link's socket. On the loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a probe that fails is not refused
final class LinkFlowProbe extends ChannelInboundHandlerAdapter implements ClosedPortDetector.Probe {

    private final Channel linkSocket;
    private final InetSocketAddress local;
    private final InetSocketAddress peer;
    private final Channel connected;
    private boolean refused;

    private LinkFlowProbe(AddressSockets sockets, InetSocketAddress peer) throws IOException {
        this.linkSocket = sockets.socketFor(peer);
        this.local = (InetSocketAddress) linkSocket.localAddress();
        this.peer = peer;
        this.connected = sockets.bindShared(linkSocket, local.getAddress());
    }

    /** Opens one; null if the port cannot be shared, as on Windows. */
    static @Nullable LinkFlowProbe open(AddressSockets sockets, InetSocketAddress peer) {
        try {
            LinkFlowProbe probe = new LinkFlowProbe(sockets, peer);
            probe.connected.pipeline().addLast(probe).connect(peer).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            probe.connected.config().setAutoRead(true);
            return probe;
        } catch (IOException e) {
            PortProbe.logFailure(peer, e);
            return null;
        }
    }

    /** Not over the connected socket, where a write would consume the pending error. */
    @Override
    public void send() {
        linkSocket.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(new byte[1]), peer));
    }

    @Override
    public boolean isRefused() {
        return refused;
    }

    @Override
    public void close() {
        connected.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        DatagramPacket packet = (DatagramPacket) message;
        linkSocket.pipeline().fireChannelRead(new DatagramPacket(packet.content(), local, packet.sender()));
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        linkSocket.pipeline().fireChannelReadComplete();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof PortUnreachableException) {
            refused = true;
        } else {
            linkSocket.pipeline().fireExceptionCaught(cause);
        }
    }
}
