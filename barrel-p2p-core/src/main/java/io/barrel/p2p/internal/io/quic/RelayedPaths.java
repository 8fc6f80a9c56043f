package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.wire.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets QUIC connections run over other nodes: each route has an address that no network has (240.0.0.0/4, RFC 1112,
 * section 4), and packets to and from it are handed to relays instead of the socket. So both ends authenticate each
 * other and encrypt as always, and relays see what a router sees. Confined to the loop.
 */
final class RelayedPaths {

    /**
     * The maximum number of routes over one first node; beyond that the least used is forgotten. So no node can
     * displace routes over others.
     */
    static final int MAX_PER_RELAY = 256;

    /** The maximum number of first nodes; beyond that the least used is forgotten with its routes. */
    static final int MAX_RELAYS = 1_024;

    /** Maximum number of packets queued until the next loop task; more are dropped, as may happen on any path. */
    private static final int MAX_QUEUED = 1_024;

    private static final int FIRST_ADDRESS = 0xF0000001;
    private static final int LAST_ADDRESS = 0xFFFFFFFE;
    private static final int PORT = 1;

    private final EventLoop loop;
    private final BiConsumer<Route, ByteBuffer> outbound;
    private final Consumer<DatagramPacket> inbound;
    private final Map<InetSocketAddress, Route> routes = new HashMap<>();
    private final Map<NodeId, Map<Route, InetSocketAddress>> addresses = lruMap();
    private final Deque<OutboundPacket> outboundQueue = new ArrayDeque<>();
    private final Deque<DatagramPacket> inboundQueue = new ArrayDeque<>();
    private int next = FIRST_ADDRESS;

    private record OutboundPacket(Route route, ByteBuffer packet) {}

    /**
     * No paths.
     *
     * @param outbound takes packets that are to be relayed, in a task of their own
     * @param inbound takes packets that were relayed, in a task of their own; releases them
     */
    RelayedPaths(EventLoop loop, BiConsumer<Route, ByteBuffer> outbound, Consumer<DatagramPacket> inbound) {
        this.loop = loop;
        this.outbound = outbound;
        this.inbound = inbound;
    }

    /** The address that stands for a route from this node. */
    InetSocketAddress address(Route route) {
        Map<Route, InetSocketAddress> ofRelay = addresses.computeIfAbsent(route.first(), relay -> lruMap());
        InetSocketAddress known = ofRelay.get(route);
        if (known != null) {
            return known;
        }
        if (ofRelay.size() >= MAX_PER_RELAY) {
            Iterator<InetSocketAddress> leastUsed = ofRelay.values().iterator();
            routes.remove(leastUsed.next());
            leastUsed.remove();
        }
        if (addresses.size() > MAX_RELAYS) {
            Iterator<Map<Route, InetSocketAddress>> leastUsed =
                    addresses.values().iterator();
            leastUsed.next().values().forEach(routes::remove);
            leastUsed.remove();
        }
        InetSocketAddress fresh = freshAddress();
        ofRelay.put(route, fresh);
        routes.put(fresh, route);
        return fresh;
    }

    private static <K, V> Map<K, V> lruMap() {
        return new LinkedHashMap<>(16, 0.75f, true);
    }

    private InetSocketAddress freshAddress() {
        InetSocketAddress address;
        do {
            byte[] bytes = ByteBuffer.allocate(Integer.BYTES).putInt(next).array();
            next = next == LAST_ADDRESS ? FIRST_ADDRESS : next + 1;
            try {
                address = new InetSocketAddress(InetAddress.getByAddress(bytes), PORT);
            } catch (UnknownHostException e) {
                throw new IllegalStateException("four bytes are an address", e);
            }
        } while (routes.containsKey(address));
        return address;
    }

    /** The route an address stands for. */
    Optional<Route> route(InetSocketAddress address) {
        return Optional.ofNullable(routes.get(address));
    }

    private static boolean isVirtual(InetSocketAddress address) {
        @Nullable InetAddress host = address.getAddress();
        return host != null
                && address.getPort() == PORT
                && (host.getAddress()[0] & 0xF0) == 0xF0
                && host.getAddress().length == Integer.BYTES;
    }

    /** Relays or drops a packet to a virtual address; false if it is for the socket. */
    boolean tryRelay(DatagramPacket packet) {
        if (!isVirtual(packet.recipient())) {
            return false;
        }
        Route route = routes.get(packet.recipient());
        if (route != null && outboundQueue.size() < MAX_QUEUED) {
            ByteBuf content = packet.content();
            ByteBuffer copy = ByteBuffer.allocate(content.readableBytes());
            content.getBytes(content.readerIndex(), copy);
            outboundQueue.add(new OutboundPacket(route, copy.flip()));
            if (outboundQueue.size() == 1) {
                loop.execute(LinkageGuard.task(this::flushOutbound));
            }
        }
        return true;
    }

    /**
     * Passes packets on in a task of its own, because the codec of another connection must not be called from within
     * this one's.
     */
    private void flushOutbound() {
        for (int open = outboundQueue.size(); open > 0; open--) {
            OutboundPacket first = outboundQueue.remove();
            outbound.accept(first.route, first.packet);
        }
        if (!outboundQueue.isEmpty()) {
            loop.execute(LinkageGuard.task(this::flushOutbound));
        }
    }

    /** A packet came over a route. */
    void receive(Route route, ByteBuffer packet, InetSocketAddress local) {
        if (inboundQueue.size() >= MAX_QUEUED) {
            return;
        }
        inboundQueue.add(new DatagramPacket(Unpooled.copiedBuffer(packet), local, address(route)));
        if (inboundQueue.size() == 1) {
            loop.execute(LinkageGuard.task(this::flushInbound));
        }
    }

    private void flushInbound() {
        for (int open = inboundQueue.size(); open > 0; open--) {
            inbound.accept(inboundQueue.remove());
        }
        if (!inboundQueue.isEmpty()) {
            loop.execute(LinkageGuard.task(this::flushInbound));
        }
    }
}
