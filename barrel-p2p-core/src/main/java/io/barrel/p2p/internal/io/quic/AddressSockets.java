package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.memory.LruMap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The UDP sockets of a node, which all have one port. If the node is bound to every address of its host, answers from a
 * single socket would leave from the address that the kernel prefers. A peer that dialled another address may ignore
 * them, and firewalls on the path drop them. So each address also has a socket of its own: the kernel gives it the
 * packets to its address, and their answers leave from there.
 *
 * <p>Where no such sockets can be bound, as on Windows, the first one carries everything.
 *
 * <p>The packets of a connection that this node dialled leave from the address that the kernel prefers, which changes
 * with those of the host, or, if it is to stay where it began, from the socket to which its first answer came. It can
 * move to a socket of its own, with another port. Confined to the loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
final class AddressSockets {

    /**
     * The maximum number of sockets besides the first; packets to further addresses are answered from the address
     * that the kernel prefers.
     */
    static final int MAX_SOCKETS = 64;

    /** The maximum number of connections with a socket of their own. */
    static final int MAX_MIGRATED = 256;

    /** Maximum number of peers whose last receiving socket is remembered. */
    private static final int MAX_PEERS = 4_096;

    /** Within this time the peer learns of a migration, and its packets in flight arrive. */
    private static final long DRAIN_SECONDS = 3;

    /** Local on Linux, where no interface lists it, so that its packets come to the first socket. */
    private static final String SPARE_LOOPBACK = "127.255.255.254";

    private static final long RESCAN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.AddressSockets");

    private final UdpSocket udp;
    private final Channel primary;
    private final boolean autoMigrate;
    private final Supplier<CompletionStage<Set<InetAddress>>> hostAddresses;
    private final Map<InetAddress, Channel> perAddress = new HashMap<>();
    private final Map<InetSocketAddress, SocketBoundAddress> lastSockets = new LruMap<>(MAX_PEERS);

    /** The sockets of single connections. */
    private final Set<Channel> migrated = new HashSet<>();

    /** The open sockets that share the port of another one. */
    private final Set<Channel> sharing = new HashSet<>();

    private @Nullable Consumer<Channel> reader;
    private boolean multiSocket;
    private boolean scanning;
    private long scannedNanos = System.nanoTime();

    /**
     * A peer and the socket that leads to it. The codec returns this same object with the packets that it sends to the
     * peer.
     */
    @SuppressWarnings("serial") // never serialized
    private static final class SocketBoundAddress extends InetSocketAddress {

        private transient Channel socket;

        /** Whether the connection is pinned to one local address. */
        private final boolean pinned;

        SocketBoundAddress(InetSocketAddress peer, Channel socket, boolean pinned) {
            super(peer.getAddress(), peer.getPort());
            this.socket = socket;
            this.pinned = pinned;
        }
    }

    /**
     * Starts with that socket; {@link #scan} adds others.
     *
     * @param autoMigrate whether connections that this node dialled migrate when the host's addresses change
     * @param hostAddresses looks up the addresses of this host; completes on any thread
     */
    AddressSockets(UdpSocket udp, boolean autoMigrate, Supplier<CompletionStage<Set<InetAddress>>> hostAddresses) {
        this.udp = udp;
        this.autoMigrate = autoMigrate;
        this.primary = udp.channel();
        this.hostAddresses = hostAddresses;
        this.multiSocket = udp.address().getAddress().isAnyLocalAddress();
    }

    /** The socket that was bound first. Any thread. */
    Channel primary() {
        return primary;
    }

    /** Sets up every present and future socket to read packets. */
    void read(Consumer<Channel> setUp) {
        reader = setUp;
        setUp.accept(primary);
        perAddress.values().forEach(setUp);
    }

    /** The host has these addresses, and no others: gives each a socket of its own, and closes those of others. */
    private void use(Set<InetAddress> addresses) {
        if (!multiSocket || !primary.isOpen()) {
            return;
        }
        for (Iterator<Map.Entry<InetAddress, Channel>> all =
                        perAddress.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<InetAddress, Channel> socket = all.next();
            if (!addresses.contains(socket.getKey())) {
                log.atDebug().addKeyValue("address", socket.getKey()).log("This host has lost an address");
                socket.getValue().close();
                all.remove();
            }
        }
        for (InetAddress address : addresses) {
            if (!perAddress.containsKey(address) && perAddress.size() < MAX_SOCKETS) {
                open(address);
            }
        }
        multiSocket = !perAddress.isEmpty();
    }

    private void open(InetAddress address) {
        try {
            Channel channel = bindShared(primary, address);
            perAddress.put(address, channel);
            if (reader != null) {
                reader.accept(channel);
            }
        } catch (IOException e) {
            log.atDebug().addKeyValue("address", address).setCause(e).log("An address gets no socket of its own");
        }
    }

    /** Binds the port of that socket once more, at that address. The caller reads and closes the new socket. */
    Channel bindShared(Channel socket, InetAddress address) throws IOException {
        Channel added = udp.bindShared(
                new InetSocketAddress(address, ((InetSocketAddress) socket.localAddress()).getPort()),
                Stream.concat(Stream.of(primary, socket), sharing.stream())
                        .filter(Channel::isOpen)
                        .toList());
        sharing.add(added);
        added.closeFuture().addListener(closed -> sharing.remove(added));
        return added;
    }

    /**
     * A packet has come to one of the sockets; returns it as the codecs must see it, with the first socket as its
     * recipient.
     */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    DatagramPacket received(Channel socket, DatagramPacket packet) {
        if (socket == primary) {
            // The packet came to a local address without a socket of its own, so that address may be new.
            if (multiSocket && !scanning && System.nanoTime() - scannedNanos > RESCAN_NANOS) {
                scanning = true;
                scan();
            }
            return packet;
        }
        // The socket of a migrated connection is not remembered: no other connection may answer from it.
        InetSocketAddress sender =
                migrated.contains(socket) ? packet.sender() : rememberSocket(packet.sender(), socket);
        return new DatagramPacket(packet.content(), udp.address(), sender);
    }

    @SuppressWarnings("ReferenceEquality") // compared by identity
    private SocketBoundAddress rememberSocket(InetSocketAddress peer, Channel socket) {
        SocketBoundAddress known = lastSockets.get(peer);
        if (known != null && known.socket == socket) {
            return known;
        }
        SocketBoundAddress fresh = new SocketBoundAddress(peer, socket, false);
        lastSockets.put(peer, fresh);
        return fresh;
    }

    /**
     * Scans the addresses of the host and binds them, unless there can be only one socket. On the loop, or before it
     * reads; completes with the number of sockets.
     */
    CompletionStage<Integer> scan() {
        if (!multiSocket) {
            return CompletableFuture.completedFuture(1);
        }
        return hostAddresses.get().handleAsync(this::onScanned, primary.eventLoop());
    }

    private int onScanned(@Nullable Set<InetAddress> found, @Nullable Throwable failure) {
        scanning = false;
        scannedNanos = System.nanoTime();
        if (found == null) {
            LinkageGuard.check(failure);
            log.atDebug().setCause(failure).log("The addresses of this host are not known");
        } else {
            use(found);
        }
        return 1 + perAddress.size();
    }

    /**
     * The peer's address in the form to dial: the kernel chooses the source address, and may change it until the peer
     * responds, or always.
     */
    InetSocketAddress dialled(InetSocketAddress peer) {
        if (!autoMigrate) {
            // The peer's packets may have arrived at an address that this host has lost since.
            lastSockets.remove(peer);
        }
        return new SocketBoundAddress(peer, primary, !autoMigrate);
    }

    /**
     * Opens a socket for one connection, at any free port. It takes what comes from the peer, and nothing else: nobody
     * dials that port.
     *
     * @param dialled from {@link #dialled}
     * @param onPacket is given the socket whenever a packet has come to it, before the packet is read
     * @throws IOException if there is no port, or {@link #MAX_MIGRATED} connections have one
     */
    Channel openFor(InetSocketAddress dialled, Consumer<Channel> onPacket) throws IOException {
        if (reader == null || migrated.size() >= MAX_MIGRATED) {
            throw new IOException(migrated.size() + " links have a port of their own, and no more may");
        }
        if (hasLostLocalAddress(dialled)) {
            throw new IOException("this host has lost the address at which the link is to stay");
        }
        Channel socket =
                udp.bindEphemeral(((InetSocketAddress) socketFor(dialled).localAddress()).getAddress());
        migrated.add(socket);
        socket.closeFuture().addListener(closed -> migrated.remove(socket));
        socket.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object message) {
                DatagramPacket packet = (DatagramPacket) message;
                if (packet.sender().equals(dialled)) {
                    onPacket.accept(socket);
                    ctx.fireChannelRead(packet);
                } else {
                    packet.release();
                }
            }
        });
        reader.accept(socket);
        return socket;
    }

    /**
     * From now on packets of a connection that this node dialled leave from that socket; returns the previous one.
     *
     * @param dialled from {@link #dialled}, the very object
     */
    Channel redirect(InetSocketAddress dialled, Channel socket) {
        SocketBoundAddress via = (SocketBoundAddress) dialled;
        Channel before = via.socket;
        via.socket = socket;
        return before;
    }

    /**
     * Nothing is sent from that socket any more: closes it, unless it is shared, once packets in flight have arrived.
     */
    void closeAfterDrain(Channel socket) {
        if (migrated.contains(socket)) {
            socket.eventLoop().schedule(() -> socket.close(), DRAIN_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** The connection of that socket has ended: closes it, unless others use it. */
    void release(Channel socket) {
        if (migrated.contains(socket)) {
            socket.close();
        }
    }

    /** The socket that a packet to this peer leaves from. */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    Channel socketFor(InetSocketAddress peer) {
        // For a peer whose changes of address it sees, the codec may use an address object of its own.
        SocketBoundAddress via = peer instanceof SocketBoundAddress named ? named : lastSockets.get(peer);
        if (via != null && via.pinned && via.socket == primary) {
            SocketBoundAddress lastSeen = lastSockets.get(peer);
            via.socket = lastSeen == null ? primary : lastSeen.socket;
        }
        return via != null && via.socket.isOpen() ? via.socket : primary;
    }

    /** The socket that has read a packet, given its sender as {@link #received} has returned it. */
    Channel receiverOf(InetSocketAddress sender) {
        return sender instanceof SocketBoundAddress named ? named.socket : primary;
    }

    /** An address at which this host reaches that very socket. */
    InetSocketAddress addressOf(Channel socket) {
        InetSocketAddress local = (InetSocketAddress) socket.localAddress();
        if (!local.getAddress().isAnyLocalAddress()) {
            return local;
        }
        InetAddress loopback = InetAddress.getLoopbackAddress();
        return perAddress.containsKey(loopback)
                ? new InetSocketAddress(SPARE_LOOPBACK, local.getPort())
                : new InetSocketAddress(loopback, local.getPort());
    }

    /** Whether this host has lost the local address to which the connection to this peer is pinned. */
    boolean hasLostLocalAddress(InetSocketAddress peer) {
        return peer instanceof SocketBoundAddress via && via.pinned && !via.socket.isOpen();
    }

    void close() {
        List.copyOf(sharing).forEach(Channel::close);
        perAddress.clear();
        List.copyOf(migrated).forEach(Channel::close);
        primary.close();
    }
}
