package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.JoinableThreads;
import io.barrel.p2p.transport.DatagramRelay;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Looks up the addresses of hosts off the loop, on a few threads that end when idle; literals need none. Any thread may
 * call it; it has no mutable state but its {@code -resolver} pool.
 */
final class HostResolver implements AutoCloseable {

    private static final int THREADS = 4;
    private static final int MAX_QUEUED = 1_024;
    private static final int ANY_PORT = 9;
    private static final long JOIN_MILLIS = 100;

    private final NameService names;
    private final JoinableThreads threads;
    private final ThreadPoolExecutor executor;

    /** Where names are looked up. */
    interface NameService {

        /** The addresses of a host, at least one. May block. */
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    /** A resolver whose threads have that name. */
    HostResolver(String threadName, NameService names) {
        this.names = names;
        threads = JoinableThreads.daemons(threadName);
        executor = new ThreadPoolExecutor(
                THREADS, THREADS, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MAX_QUEUED), threads);
        executor.allowCoreThreadTimeOut(true);
    }

    /** The addresses of a host, at least one; fails with {@link UnknownHostException}. Completes on any thread. */
    CompletionStage<List<InetAddress>> resolve(String host) {
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
            if (literal != null) {
                return CompletableFuture.completedFuture(List.of(literal));
            }
        }
        return lookUp(host, () -> routable(List.of(names.addresses(host))));
    }

    /** Without those to which this host has no route, as is common for IPv6; all if it has none at all. */
    private static List<InetAddress> routable(List<InetAddress> found) {
        List<InetAddress> routable = found.size() == 1
                ? found
                : found.stream().filter(HostResolver::isRoutable).toList();
        return routable.isEmpty() ? found : routable;
    }

    /** Connecting a UDP socket sends nothing, and fails where no route leads to the address. */
    private static boolean isRoutable(InetAddress address) {
        try (DatagramChannel socket = DatagramChannel.open()) {
            socket.connect(new InetSocketAddress(address, ANY_PORT));
            return true;
        } catch (IOException | UnsupportedAddressTypeException e) {
            return false;
        }
    }

    /**
     * How to dial a node.
     *
     * @param address of the node, or of a relay
     * @param timeout how long it may take to answer; empty for the usual time
     */
    record Destination(PeerAddress address, Optional<Duration> timeout) {}

    /** How to dial a node according to that relay; fails as the relay does. Completes on any thread. */
    CompletionStage<Destination> destinationOf(DatagramRelay relay, NodeId node, PeerAddress address) {
        return lookUp(
                "the relay to " + node,
                () -> new Destination(relay.towards(node, address).orElse(address), relay.timeout(node)));
    }

    /** The addresses at which packets may reach this host. Completes on any thread. */
    CompletionStage<Set<InetAddress>> ofThisHost() {
        return lookUp("this host", HostAddresses::current);
    }

    private <T> CompletionStage<T> lookUp(String what, Callable<T> query) {
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            executor.execute(
                    () -> ApplicationCode.run(() -> result.complete(query.call()), result::completeExceptionally));
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new UnknownHostException(what + ": too many names are being resolved"));
        }
        return result;
    }

    /** Abandons pending look-ups. */
    @Override
    public void close() {
        executor.shutdownNow();
    }

    /** Closes it and waits briefly for its threads: a look-up by the system cannot be interrupted. Not on the loop. */
    void closeAndJoin() {
        close();
        threads.join(JOIN_MILLIS);
    }
}
