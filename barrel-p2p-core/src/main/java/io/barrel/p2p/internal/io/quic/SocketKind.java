package io.barrel.p2p.internal.io.quic;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.net.SocketOption;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Netty transport: epoll or NIO. Epoll wakes a loop in half the CPU time that the JDK takes.
 *
 * <p>NIO is used where the native library cannot be loaded, or with {@code -Dio.netty.transport.noNative=true}.
 */
@SuppressWarnings("deprecation")
enum SocketKind {
    EPOLL {
        @Override
        EventLoopGroup loop(ThreadFactory threads) {
            try {
                return new SingleThreadIoEventLoop(null, threads, EpollIoHandler.newFactory());
            } catch (NoClassDefFoundError netty41) {
                return new EpollEventLoopGroup(1, threads);
            }
        }

        @Override
        DatagramChannel open() {
            return new EpollDatagramChannel();
        }

        @Override
        boolean setDontFragment(Channel socket) {
            try {
                socket.config().setOption(IPV4_DISCOVERY, PMTUDISC_DO);
                if (Socket.isIPv6Preferred()) {
                    // Such a socket carries both protocols.
                    socket.config().setOption(IPV6_DISCOVERY, PMTUDISC_DO);
                }
                return true;
            } catch (ChannelException e) {
                log.atDebug().setCause(e).log("This system does not keep packets from being fragmented");
                return false;
            }
        }
    },

    JDK {
        @Override
        EventLoopGroup loop(ThreadFactory threads) {
            try {
                return new SingleThreadIoEventLoop(null, threads, NioIoHandler.newFactory());
            } catch (NoClassDefFoundError netty41) {
                return new NioEventLoopGroup(1, threads);
            }
        }

        @Override
        DatagramChannel open() {
            return new NioDatagramChannel();
        }

        @Override
        boolean setDontFragment(Channel socket) {
            return DontFragment.OPTION
                    .map(option -> socket.config().setOption(NioChannelOption.of(option), true))
                    .orElse(false);
        }
    };

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.SocketKind");

    /** IP_MTU_DISCOVER and IPV6_MTU_DISCOVER of Linux (ip(7), ipv6(7)). */
    private static final ChannelOption<Integer> IPV4_DISCOVERY = new IntegerUnixChannelOption("IP_MTU_DISCOVER", 0, 10);

    private static final ChannelOption<Integer> IPV6_DISCOVERY =
            new IntegerUnixChannelOption("IPV6_MTU_DISCOVER", 41, 23);

    /** IP_PMTUDISC_DO: packets are not fragmented. */
    private static final int PMTUDISC_DO = 2;

    /** The best available transport. */
    static SocketKind best() {
        return Epoll.isAvailable() ? EPOLL : JDK;
    }

    /**
     * A loop with one thread. It has no group around it, except with Netty 4.1: the end of a group starts the thread of
     * Netty's {@code GlobalEventExecutor}, which outlives the node by a second.
     */
    abstract EventLoopGroup loop(ThreadFactory threads);

    /** A new socket that is not bound. */
    abstract DatagramChannel open();

    /** Keeps the packets of that socket from being fragmented; false if that is not possible. */
    abstract boolean setDontFragment(Channel socket);

    /** Looked up once, when the first NIO socket needs it: only a socket can list the supported options. */
    private static final class DontFragment {

        private static final Optional<SocketOption<Boolean>> OPTION = find();

        /** The constant is not in JDK 17, so that its type is only known by its name. */
        @SuppressWarnings("unchecked")
        private static Optional<SocketOption<Boolean>> find() {
            try (java.nio.channels.DatagramChannel probe = java.nio.channels.DatagramChannel.open()) {
                return probe.supportedOptions().stream()
                        .filter(option -> option.name().equals("IP_DONTFRAGMENT"))
                        .map(option -> (SocketOption<Boolean>) option)
                        .findFirst();
            } catch (IOException e) {
                log.atDebug().setCause(e).log("The options of sockets are not known");
                return Optional.empty();
            }
        }
    }
}
