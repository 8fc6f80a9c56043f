package io.barrel.p2p.test.udp;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A proxy between UDP clients and one target, such as a node in this or another process, which applies
 * {@link UdpFaults} to their datagrams. A client is identified by its source address. The target sees each client at
 * its own port of the proxy, as behind a NAT.
 *
 * <pre>{@code
 * try (UdpFaultProxy proxy = UdpFaultProxy.to(node)) {
 *     proxy.faults(Direction.TO_TARGET, UdpFaults.NONE.withLoss(0.1));
 *     // clients send to proxy.address()
 * }
 * }</pre>
 *
 * <p>Has one thread and bounded queues. With more than 1,024 clients the one that was silent for longest is removed,
 * and at most 16,384 datagrams or 32 MiB wait. Thread-safe. Changed faults apply to datagrams that arrive afterwards.
 */
public final class UdpFaultProxy implements AutoCloseable {

    private static final int KERNEL_BUFFER = 1 << 20;

    private final InetSocketAddress address;
    private final ProxyLoop loop;
    private final Thread thread;
    private final Map<Direction, UdpFaults> faults = new ConcurrentHashMap<>();
    private final Map<Rule, UdpFaults> rules = new ConcurrentHashMap<>();
    private volatile @Nullable InetSocketAddress target;

    /** The client and direction that a fault applies to. */
    private record Rule(InetSocketAddress client, Direction direction) {}

    private UdpFaultProxy(InetSocketAddress bind, long seed) {
        try {
            DatagramChannel front = channel(bind);
            address = (InetSocketAddress) front.getLocalAddress();
            loop = new ProxyLoop(front, address.getAddress(), this::faults, () -> target, seed);
        } catch (IOException e) {
            throw new UncheckedIOException("No proxy at " + bind, e);
        }
        thread = new Thread(loop, "udp-fault-proxy-" + address.getPort());
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * A proxy on loopback at any free port. It drops what arrives until it knows its {@link #target}.
     *
     * @throws UncheckedIOException if no socket can be opened
     */
    public static UdpFaultProxy open() {
        return open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    /**
     * A proxy at an address of this host.
     *
     * @param bind the address for clients, port 0 for any free one; the proxy also uses this address towards the target
     * @param seed of its randomness; which datagrams are affected also depends on the order in which they arrive
     * @throws UncheckedIOException if the address cannot be bound
     */
    public static UdpFaultProxy open(InetSocketAddress bind, long seed) {
        return new UdpFaultProxy(bind, seed);
    }

    /** A proxy as {@link #open()} creates it, with that target. */
    public static UdpFaultProxy to(InetSocketAddress target) {
        UdpFaultProxy proxy = open();
        proxy.target(target);
        return proxy;
    }

    /** The address to which clients send. */
    public InetSocketAddress address() {
        return address;
    }

    /** Sets the address to which datagrams are sent on, and from which answers are accepted. */
    public void target(InetSocketAddress address) {
        target = address;
    }

    /** Sets the faults of all clients that have no faults of their own. */
    public void faults(Direction direction, UdpFaults newFaults) {
        faults.put(direction, newFaults);
    }

    /** Sets the faults of one client. */
    public void faults(InetSocketAddress client, Direction direction, UdpFaults newFaults) {
        rules.put(new Rule(client, direction), newFaults);
    }

    /** Removes the faults of one client, so that it has the same faults as all others. */
    public void clear(InetSocketAddress client, Direction direction) {
        rules.remove(new Rule(client, direction));
    }

    /** Ends all faults. */
    public void heal() {
        rules.clear();
        faults.clear();
    }

    /**
     * Gives every client a new port towards the target, as a NAT does after it lost its table. What the target sends to
     * the old ports is lost. Returns when it is done.
     *
     * @throws UncheckedIOException if no socket can be opened
     * @throws IllegalStateException if the proxy is closed
     */
    public void rebind() {
        CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
        loop.rebind(done);
        try {
            done.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw e;
        }
    }

    /** Counts of one direction. */
    public ProxyCounts counts(Direction direction) {
        return loop.counts(direction);
    }

    private UdpFaults faults(InetSocketAddress client, Direction direction) {
        UdpFaults own = rules.get(new Rule(client, direction));
        return own == null ? faults.getOrDefault(direction, UdpFaults.NONE) : own;
    }

    static DatagramChannel channel(InetSocketAddress bind) throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.SO_RCVBUF, KERNEL_BUFFER);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, KERNEL_BUFFER);
            channel.bind(bind);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Closes all sockets; what waits is lost. Returns when the thread has ended. */
    @Override
    public void close() {
        loop.close();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
