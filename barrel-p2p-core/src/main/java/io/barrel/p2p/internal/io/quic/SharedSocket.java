package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.Loop;
import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parent of all QUIC connections, dialled and accepted. It has no socket of its own: UDP channels on the same loop
 * feed it and carry its packets away, so the codecs' parent stays the same while sockets are opened and closed.
 *
 * <p>It is confined to the loop, except that any thread reads the volatile counts of bytes.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
final class SharedSocket extends AbstractChannel {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.SharedSocket");
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);

    private final ChannelConfig config = new DefaultChannelConfig(this);
    private final AddressSockets sockets;
    private final ReadCompleteExecutor afterRead;
    private final SegmentBatch segments;
    private Predicate<DatagramPacket> diverter = packet -> false;
    private boolean open = true;
    private volatile long bytesSent;
    private volatile long bytesReceived;

    /** A parent over bound sockets of the loop it will be registered with. */
    SharedSocket(AddressSockets sockets, Loop loop) {
        super(null);
        this.sockets = sockets;
        this.segments = new SegmentBatch(SegmentBatch.isSupportedBy(sockets.primary()), loop::now);
        this.afterRead = new ReadCompleteExecutor(loop, pipeline()::fireChannelReadComplete);
        config.setWriteBufferWaterMark(new WriteBufferWaterMark(128 << 10, 256 << 10));
    }

    /** Starts taking packets. On the loop. */
    void start() {
        sockets.read(socket -> {
            socket.pipeline().addLast(new SocketHandler());
            socket.config().setAutoRead(true);
        });
    }

    /**
     * Packets that are not for the sockets.
     *
     * @param predicate whether it takes a packet
     */
    void divert(Predicate<DatagramPacket> predicate) {
        diverter = predicate;
    }

    /** A packet that did not come from a socket. On the loop, in a task of its own. */
    void inject(DatagramPacket packet) {
        read(packet);
        afterRead.end();
    }

    private void read(DatagramPacket packet) {
        afterRead.begin(packet.content().readableBytes());
        pipeline().fireChannelRead(packet);
    }

    ReadCompleteExecutor afterRead() {
        return afterRead;
    }

    /** Where the socket that was bound first is. */
    InetSocketAddress boundAddress() {
        return (InetSocketAddress) sockets.primary().localAddress();
    }

    /** UDP payload bytes sent since start. Any thread. */
    long bytesSent() {
        return bytesSent;
    }

    /** UDP payload bytes received since start. Any thread. */
    long bytesReceived() {
        return bytesReceived;
    }

    /** Hands packets to the sockets; their promises complete here, at flush, and may lead to further packets. */
    @Override
    @SuppressWarnings("ReferenceEquality") // compared by identity
    protected void doWrite(ChannelOutboundBuffer in) {
        Channel udp = sockets.primary();
        do {
            long bytes = 0;
            while (in.current() instanceof DatagramPacket packet) {
                afterRead.onSent(packet.content().readableBytes());
                // The codec of Netty 4.2 writes an empty packet to learn when a closed connection is flushed.
                if (packet.content().isReadable() && !diverter.test(packet)) {
                    Channel next = sockets.socketFor(packet.recipient());
                    if (next != udp) {
                        segments.flush(udp);
                        udp = next;
                    }
                    if (!udp.isWritable()) {
                        break;
                    }
                    bytes += packet.content().readableBytes();
                    segments.write(udp, packet.retain());
                }
                in.remove();
            }
            addSent(bytes);
            segments.flush(udp);
        } while (udp.isWritable() && in.current() != null);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    private void addSent(long bytes) {
        bytesSent += bytes;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    private void addReceived(long bytes) {
        bytesReceived += bytes;
    }

    @Override
    protected void doClose() {
        open = false;
        sockets.close();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isActive() {
        return open;
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return sockets.primary().localAddress();
    }

    @Override
    protected @Nullable SocketAddress remoteAddress0() {
        return null;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    @Override
    protected void doBind(SocketAddress localAddress) {
        throw new UnsupportedOperationException("the UDP channels are bound instead");
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    /** The UDP channels are read, not this one. */
    @Override
    protected void doBeginRead() {}

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                // A dial that no codec took: it is closed.
                promise.setFailure(new ClosedChannelException());
            }
        };
    }

    /** Passes on the packets of a socket, and resumes sending when it is writable again. */
    private final class SocketHandler extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            DatagramPacket packet = (DatagramPacket) message;
            addReceived(packet.content().readableBytes());
            read(sockets.received(ctx.channel(), packet));
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            afterRead.end();
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext ctx) {
            if (ctx.channel().isWritable()) {
                unsafe().flush();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            LinkageGuard.check(cause);
            // This concerns one packet, not the socket; to the peer it is like any lost packet.
            log.atDebug().setCause(cause).log("A UDP packet could not be sent or received");
        }
    }
}
