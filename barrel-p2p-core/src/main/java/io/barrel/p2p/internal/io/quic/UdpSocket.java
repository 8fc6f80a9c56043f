package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.concurrent.JoinableThreads;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.DatagramChannel;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/**
 * A bound UDP channel, not read yet, and the event loop it runs on.
 *
 * @param thread of the loop
 * @param size how large its datagrams may become
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
record UdpSocket(
        SocketKind kind,
        EventLoopGroup group,
        JoinableThreads thread,
        DatagramChannel channel,
        InetSocketAddress address,
        PathMtu size) {

    private static final int RECEIVE_BUFFER = PathMtu.MAX_SIZE + 384;
    private static final int KERNEL_BUFFER = 2 << 20;

    /** How long the thread of a loop that has terminated may take to end. */
    static final long JOIN_MILLIS = 1_000;

    /** @throws NodeStartException if the address cannot be bound; nothing stays open */
    static UdpSocket bind(TransportConfig config) {
        return bind(config, SocketKind.best());
    }

    /** Binds a socket of that kind; see {@link #bind(TransportConfig)}. */
    static UdpSocket bind(TransportConfig config, SocketKind kind) {
        InetSocketAddress wanted = new InetSocketAddress(config.bindAddress(), config.port());
        JoinableThreads thread = loopThread(threadName(wanted));
        EventLoopGroup group = kind.loop(thread);
        try {
            if (wanted.isUnresolved()) {
                throw new IOException("unknown host " + config.bindAddress());
            }
            DatagramChannel channel = kind.open();
            group.register(channel).syncUninterruptibly();
            boolean dontFragment = configure(kind, channel);
            channel.bind(wanted)
                    .addListener(ChannelFutureListener.CLOSE_ON_FAILURE)
                    .syncUninterruptibly();
            InetSocketAddress address = channel.localAddress();
            channel.eventLoop().execute(() -> Thread.currentThread().setName(threadName(address)));
            return new UdpSocket(kind, group, thread, channel, address, PathMtu.of(wanted.getAddress(), dontFragment));
        } catch (Exception e) {
            shutDown(group, thread);
            throw new NodeStartException(
                    NodeStartException.Kind.BIND_FAILED,
                    "Cannot bind UDP " + config.bindAddress() + ":" + config.port() + ": " + e.getMessage() + ".",
                    "Stop what uses the port, or set barrel.p2p.listen-port to a free one (0 for any) and"
                            + " barrel.p2p.bind-address to an address of this host.",
                    e);
        } catch (Error e) {
            shutDown(group, thread);
            throw e;
        }
    }

    /**
     * Binds a port that this node has already; the channel is not read yet. To be called on the loop.
     *
     * @param holders the port's sockets; they share it only during this call, so that another process finds it taken
     * @throws IOException if that is not possible; nothing stays open
     */
    Channel bindShared(InetSocketAddress at, Collection<Channel> holders) throws IOException {
        holders.forEach(holder -> holder.config().setOption(ChannelOption.SO_REUSEADDR, true));
        try {
            return open(at, true);
        } finally {
            holders.forEach(holder -> holder.config().setOption(ChannelOption.SO_REUSEADDR, false));
        }
    }

    /**
     * Binds any free port at that address of this host; the channel is not read yet. To be called on the loop.
     *
     * @throws IOException if there is none; nothing stays open
     */
    Channel bindEphemeral(InetAddress host) throws IOException {
        return open(new InetSocketAddress(host, 0), false);
    }

    private Channel open(InetSocketAddress at, boolean shared) throws IOException {
        DatagramChannel extra = null;
        try {
            extra = kind.open();
            group.register(extra);
            configure(kind, extra);
            extra.config().setReuseAddress(shared);
            // On the loop this is done at once.
            ChannelFuture bound = extra.bind(at);
            extra.config().setReuseAddress(false);
            if (!bound.isSuccess()) {
                throw new IOException(bound.cause());
            }
            return extra;
        } catch (IOException | RuntimeException e) {
            if (extra != null) {
                extra.close();
            }
            throw new IOException("Cannot bind UDP " + at + ": " + e.getMessage(), e);
        }
    }

    static String threadName(InetSocketAddress address) {
        return "barrel-p2p-" + address.getPort();
    }

    private static JoinableThreads loopThread(String threadName) {
        return new JoinableThreads(task -> {
            Thread thread = new FastThreadLocalThread(task, threadName);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Returns whether its packets are never fragmented. */
    private static boolean configure(SocketKind kind, DatagramChannel channel) {
        channel.config().setAutoRead(false);
        channel.config().setOption(ChannelOption.SO_RCVBUF, KERNEL_BUFFER);
        channel.config().setOption(ChannelOption.SO_SNDBUF, KERNEL_BUFFER);
        channel.config().setRecvByteBufAllocator(new TimeBoundedRecvAllocator(RECEIVE_BUFFER, System::nanoTime));
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(512 << 10, 1 << 20));
        return kind.setDontFragment(channel);
    }

    /** Closes the channel and the loop and waits for it. */
    void close() {
        // A loop that is shut down while it runs tasks does not close its channels.
        if (channel.isOpen()) {
            channel.close();
        }
        shutDown(group, thread);
    }

    private static void shutDown(EventLoopGroup group, JoinableThreads thread) {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        group.terminationFuture().awaitUninterruptibly();
        thread.join(JOIN_MILLIS);
    }
}
