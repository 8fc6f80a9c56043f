package io.barrel.p2p.internal.io.quic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DatagramPacket;
import io.netty.incubator.codec.quic.Quic;
import io.netty.incubator.codec.quic.QuicChannel;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Routes packets by their 20-byte connection id (RFC 9000, section 17: at offset 6 of a long header, 1 of a short
 * one). A dial chooses its id here, and its packets go to the client codec; anything else goes to the server codec.
 *
 * <p>A host with several addresses may answer from another one than was dialled. Such a packet counts as if it came
 * from the dialled address: only a peer that received the random id can use it, QUIC authenticates the content, and
 * what this node sends always goes to the address it dialled. For accepted connections see {@link InboundPeerAddress}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the caller has the promise of a write
final class ConnectionDemux extends ChannelDuplexHandler {

    private static final int LENGTH = Quic.MAX_CONN_ID_LEN;
    private static final int LONG_HEADER = 0x80;
    private static final int LONG_OFFSET = 6;
    private static final int SHORT_OFFSET = 1;
    private static final int PACKET_TYPE = 0x30;
    private static final int INITIAL = 0;
    private static final int VERSION = 1;
    private static final int MIN_FIRST_DATAGRAM = 1_200;
    private final SecureRandom random = new SecureRandom();

    /** By the first eight bytes of the id, which are unique among those in use. */
    private final LongObjectMap<Entry> known = new LongObjectHashMap<>();

    private @Nullable ChannelHandlerContext serverCodec;
    private Predicate<DatagramPacket> drops = packet -> false;
    private boolean serverReceived;
    private boolean clientReceived;

    /**
     * A connection with the rest of its id.
     *
     * @param remote what the codec sees as the sender of its packets
     */
    private record Entry(long middle, int tail, InetSocketAddress remote) {}

    /** To be called once, when the server codec has been added behind this handler and before the client codec. */
    void serverCodec(ChannelHandlerContext context) {
        serverCodec = context;
    }

    /** Sets which packets to drop among those that belong to no connection. */
    void dropIf(Predicate<DatagramPacket> predicate) {
        drops = predicate;
    }

    /** A fresh connection id whose packets from {@code remote} go to the client codec until it is retired. */
    byte[] newConnectionId(InetSocketAddress remote) {
        byte[] id = new byte[LENGTH];
        do {
            random.nextBytes(id);
        } while (!add(id, remote));
        return id;
    }

    /** Does nothing and returns false if an id in use has the same prefix: a peer with a token chooses its id. */
    boolean add(byte[] id, InetSocketAddress remote) {
        ByteBuf view = Unpooled.wrappedBuffer(id);
        if (known.containsKey(view.getLong(0))) {
            return false;
        }
        known.put(view.getLong(0), new Entry(view.getLong(8), view.getInt(16), remote));
        return true;
    }

    /** A connection that a peer dialled. Peers keep the id that the codec gave it first. */
    void accepted(QuicChannel channel, InboundPeerAddress peer) {
        // The id is only available from toString(): "QuicConnectionAddress{connId=…}".
        String text = String.valueOf(channel.localAddress());
        byte[] id = ByteBufUtil.decodeHexDump(text, text.indexOf('=') + 1, 2 * LENGTH);
        if (add(id, peer)) {
            channel.closeFuture().addListener(closed -> retire(id));
        }
    }

    void retire(byte[] id) {
        known.remove(Unpooled.wrappedBuffer(id).getLong(0));
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        DatagramPacket packet = (DatagramPacket) message;
        Entry connection = lookup(packet.content());
        if (connection == null && (isShortFirstDatagram(packet.content()) || drops.test(packet))) {
            packet.release();
        } else if (connection == null) {
            serverReceived = true;
            ctx.fireChannelRead(packet);
        } else if (connection.remote instanceof InboundPeerAddress peer) {
            serverReceived = true;
            peer.receive(ctx, packet);
        } else if (serverCodec == null) {
            packet.release();
        } else {
            clientReceived = true;
            serverCodec.fireChannelRead(new DatagramPacket(packet.content(), packet.recipient(), connection.remote));
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        DatagramPacket packet = (DatagramPacket) message;
        if (packet.recipient() instanceof InboundPeerAddress peer) {
            ByteBuf content = packet.content();
            InetSocketAddress copyTo = peer.copyDestination(content.readableBytes());
            if (copyTo != null) {
                ctx.write(new DatagramPacket(content.retainedDuplicate(), copyTo));
            }
            ctx.write(new DatagramPacket(content, peer.destination(content.readableBytes())), promise);
        } else {
            ctx.write(packet, promise);
        }
        // The codecs treat a failure as a lost packet.
        LinkageGuard.check(promise.cause());
    }

    /** The codecs do not pass this event on, so each that received something gets it separately. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (serverReceived) {
            serverReceived = false;
            ctx.fireChannelReadComplete();
        }
        if (clientReceived && serverCodec != null) {
            clientReceived = false;
            serverCodec.fireChannelReadComplete();
        }
    }

    /** RFC 9000, sections 5.2.2 and 14.1. The codec would answer it with a longer Retry or Version Negotiation. */
    private static boolean isShortFirstDatagram(ByteBuf packet) {
        int start = packet.readerIndex();
        int size = packet.readableBytes();
        return size >= LONG_OFFSET
                && size < MIN_FIRST_DATAGRAM
                && (packet.getByte(start) & LONG_HEADER) != 0
                && ((packet.getByte(start) & PACKET_TYPE) == INITIAL || packet.getInt(start + 1) != VERSION);
    }

    static boolean isInitial(ByteBuf packet) {
        return packet.isReadable()
                && (packet.getByte(packet.readerIndex()) & (LONG_HEADER | PACKET_TYPE)) == (LONG_HEADER | INITIAL);
    }

    private @Nullable Entry lookup(ByteBuf packet) {
        int start = packet.readerIndex();
        if (packet.readableBytes() < SHORT_OFFSET + LENGTH) {
            return null;
        }
        int id = start + SHORT_OFFSET;
        if ((packet.getByte(start) & LONG_HEADER) != 0) {
            id = start + LONG_OFFSET;
            if (packet.readableBytes() < LONG_OFFSET + LENGTH || packet.getByte(id - 1) != LENGTH) {
                return null;
            }
        }
        Entry connection = known.get(packet.getLong(id));
        return connection != null
                        && connection.middle == packet.getLong(id + 8)
                        && connection.tail == packet.getInt(id + 16)
                ? connection
                : null;
    }
}
