package io.barrel.p2p.transport.quic;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
 * <p>The packets of a connection that this node dialled leave from the address that the kernel prefers, which changes with those of the
 * host, or, if it is to stay where it began, from the socket to which its first answer came. It can move to a socket of its own, with
 * another port. Confined to the loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
final class AddressSockets {

    /**
     * The maximum number of sockets besides the first; packets to further addresses are answered from the address
     * that the kernel prefers.
     */
    static final int MAX_SOCKETS = 64;

    /** The maximum number of connections with a socket of their own. */
    static final int MAX_MOVED = 256;

    /** Maximum number of peers whose last receiving socket is remembered. */
    private static final int MAX_HEARD = 4_096;

    /** Within this time the peer learns of a migration, and its packets in flight arrive. */
    private static final long UNDER_WAY_SECONDS = 3;

    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger log = LoggerFactory.getLogger(AddressSockets.class);

    private final UdpSocket udp;
    private final Channel first;
    private final boolean follow;
    private final Supplier<CompletionStage<Set<InetAddress>>> hostAddresses;
    private final Map<InetAddress, Channel> beside = new HashMap<>();
    private final Map<InetSocketAddress, Via> heard = new LinkedHashMap<>(16, 0.75f, true);

    /** The sockets of single connections. */
    private final Set<Channel> moved = new HashSet<>();

    private @Nullable Consumer<Channel> reader;
    private boolean possible;
    private boolean looking;
    private long lookedNanos = System.nanoTime();

    /**
     * A peer and the socket that leads to it. The codec returns this same object with the packets that it sends to the
     * peer.
     */
    @SuppressWarnings("serial") // never serialized
    private static final class Via extends InetSocketAddress {

        private transient Channel socket;

        /** Whether the connection is pinned to one local address. */
        private final boolean stays;

        Via(InetSocketAddress peer, Channel socket, boolean stays) {
            super(peer.getAddress(), peer.getPort());
            this.socket = socket;
            this.stays = stays;
        }
    }

    /**
     * Starts with that socket; {@link #look} adds others.
     *
     * @param follow whether connections that this node dialled go on from another address when those of the host change
     * @param hostAddresses looks up the addresses of this host; completes on any thread
     */
    AddressSockets(UdpSocket udp, boolean follow, Supplier<CompletionStage<Set<InetAddress>>> hostAddresses) {
        this.udp = udp;
        this.follow = follow;
        this.first = udp.channel();
        this.hostAddresses = hostAddresses;
        this.possible = udp.address().getAddress().isAnyLocalAddress();
    }

    /** The socket that was bound first. Any thread. */
    Channel first() {
        return first;
    }

    /** Sets up every present and future socket to read packets. */
    void read(Consumer<Channel> setUp) {
        reader = setUp;
        setUp.accept(first);
        beside.values().forEach(setUp);
    }

    /** The host has these addresses, and no others: gives each a socket of its own, and closes those of others. */
    private void use(Set<InetAddress> addresses) {
        if (!possible || !first.isOpen()) {
            return;
        }
        for (Iterator<Map.Entry<InetAddress, Channel>> all = beside.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<InetAddress, Channel> socket = all.next();
            if (!addresses.contains(socket.getKey())) {
                log.atDebug().addKeyValue("address", socket.getKey()).log("This host has lost an address");
                socket.getValue().close();
                all.remove();
            }
        }
        udp.share(true);
        for (InetAddress address : addresses) {
            if (!beside.containsKey(address) && beside.size() < MAX_SOCKETS) {
                open(address);
            }
        }
        udp.share(false);
        possible = !beside.isEmpty();
    }

    private void open(InetAddress address) {
        try {
            Channel channel = udp.beside(address);
            beside.put(address, channel);
            if (reader != null) {
                reader.accept(channel);
            }
        } catch (IOException e) {
            log.atDebug().addKeyValue("address", address).setCause(e).log("An address gets no socket of its own");
        }
    }

    /**
     * A packet has come to one of the sockets; returns it as the codecs must see it, with the first socket as its
     * recipient.
     */
    DatagramPacket received(Channel socket, DatagramPacket packet) {
        if (socket == first) {
            // To an address that has no socket: it may be new.
            if (possible && !looking && System.nanoTime() - lookedNanos > LOOK_NANOS) {
                looking = true;
                look();
            }
            return packet;
        }
        // Where one connection has moved, no other is answered from.
        InetSocketAddress sender = moved.contains(socket) ? packet.sender() : heard(packet.sender(), socket);
        return new DatagramPacket(packet.content(), udp.address(), sender);
    }

    private Via heard(InetSocketAddress peer, Channel socket) {
        Via known = heard.get(peer);
        if (known != null && known.socket == socket) {
            return known;
        }
        if (heard.size() >= MAX_HEARD) {
            Iterator<InetSocketAddress> silent = heard.keySet().iterator();
            silent.next();
            silent.remove();
        }
        Via fresh = new Via(peer, socket, false);
        heard.put(peer, fresh);
        return fresh;
    }

    /**
     * Scans the addresses of the host and binds them, unless there can be only one socket. On the loop, or before it
     * reads; completes with the number of sockets.
     */
    CompletionStage<Integer> look() {
        if (!possible) {
            return CompletableFuture.completedFuture(1);
        }
        return hostAddresses.get().handleAsync(this::looked, first.eventLoop());
    }

    private int looked(@Nullable Set<InetAddress> found, @Nullable Throwable failure) {
        looking = false;
        lookedNanos = System.nanoTime();
        if (found == null) {
            Guard.check(failure);
            log.atDebug().setCause(failure).log("The addresses of this host are not known");
        } else {
            use(found);
        }
        return 1 + beside.size();
    }

    /**
     * The peer's address in the form to dial: the kernel chooses the source address, and may change it until the peer
     * responds, or always.
     */
    InetSocketAddress dialled(InetSocketAddress peer) {
        if (!follow) {
            // Its packets may have arrived at an address that this host has lost since.
            heard.remove(peer);
        }
        return new Via(peer, first, !follow);
    }

    /**
     * Opens a socket for one connection, at any free port. It takes what comes from the peer, and nothing else: nobody dials that
     * port.
     *
     * @param dialled from {@link #dialled}
     * @param arrived is given the socket whenever a packet has come to it, before the packet is read
     * @throws IOException if there is no port, or {@link #MAX_MOVED} connections have one
     */
    Channel openFor(InetSocketAddress dialled, Consumer<Channel> arrived) throws IOException {
        if (reader == null || moved.size() >= MAX_MOVED) {
            throw new IOException(moved.size() + " links have a port of their own, and no more may");
        }
        if (isCutOff(dialled)) {
            throw new IOException("this host has lost the address at which the link is to stay");
        }
        Channel socket = udp.elsewhere(((InetSocketAddress) towards(dialled).localAddress()).getAddress());
        moved.add(socket);
        socket.closeFuture().addListener(closed -> moved.remove(socket));
        socket.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object message) {
                DatagramPacket packet = (DatagramPacket) message;
                if (packet.sender().equals(dialled)) {
                    arrived.accept(socket);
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
     * From now on packets of a connection that this node dialled leave from that socket; returns the one that they left from.
     *
     * @param dialled from {@link #dialled}, the very object
     */
    Channel redirect(InetSocketAddress dialled, Channel socket) {
        Via via = (Via) dialled;
        Channel before = via.socket;
        via.socket = socket;
        return before;
    }

    /**
     * Nothing is sent from that socket any more: closes it, unless it is shared, once packets in flight have arrived.
     */
    void leave(Channel socket) {
        if (moved.contains(socket)) {
            socket.eventLoop().schedule(() -> socket.close(), UNDER_WAY_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** The connection of that socket has ended: closes it, unless others use it. */
    void release(Channel socket) {
        if (moved.contains(socket)) {
            socket.close();
        }
    }

    /** The socket that a packet to this peer leaves from. */
    Channel towards(InetSocketAddress peer) {
        // For a peer whose changes of address it sees, the codec may use an address object of its own.
        Via via = peer instanceof Via named ? named : heard.get(peer);
        if (via != null && via.stays && via.socket == first) {
            Via answer = heard.get(peer);
            via.socket = answer == null ? first : answer.socket;
        }
        return via != null && via.socket.isOpen() ? via.socket : first;
    }

    /** Whether this host has lost the local address to which the connection to this peer is pinned. */
    boolean isCutOff(InetSocketAddress peer) {
        return peer instanceof Via via && via.stays && !via.socket.isOpen();
    }

    void close() {
        beside.values().forEach(Channel::close);
        beside.clear();
        List.copyOf(moved).forEach(Channel::close);
        first.close();
    }
}
