package io.barrel.p2p.internal.io.quic;

import io.netty.buffer.CompositeByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.unix.SegmentedDatagramPacket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins consecutive datagrams of one size and recipient, so that they cross the kernel together (UDP segmentation
 * offload, udp(7)). The network sees the same datagrams. Confined to the loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the listeners get the results
final class SegmentBatch {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.SegmentBatch");

    /** The largest UDP payload. Linux takes at most 64 segments, which full datagrams do not reach. */
    private static final int MAX_BYTES = 65_507;

    /** How long datagrams are sent singly after a batch has failed, which an unreachable peer can cause too. */
    private static final long RETRY_MILLIS = 60_000;

    /** To the peer a packet that cannot be written is like any lost packet. */
    private static final ChannelFutureListener CHECKED = written -> LinkageGuard.check(written.cause());

    private final List<DatagramPacket> packets = new ArrayList<>();
    private final LongSupplier millis;
    private long enabledFrom;

    SegmentBatch(boolean supported, LongSupplier millis) {
        this.millis = millis;
        this.enabledFrom = supported ? Long.MIN_VALUE : Long.MAX_VALUE;
    }

    static boolean isSupportedBy(Channel socket) {
        return socket instanceof EpollDatagramChannel && EpollDatagramChannel.isSegmentedDatagramPacketSupported();
    }

    /** Takes a packet over. All packets until the next {@link #flush} are for the same socket. */
    void write(Channel socket, DatagramPacket packet) {
        int size = packet.content().readableBytes();
        if (!packets.isEmpty() && !continuesBatch(packet)) {
            writeBatch(socket);
        }
        if (size >= ReadCompleteExecutor.FULL_PACKET_BYTES
                && (!packets.isEmpty() || millis.getAsLong() >= enabledFrom)) {
            packets.add(packet);
        } else {
            socket.write(packet).addListener(CHECKED);
        }
    }

    private boolean continuesBatch(DatagramPacket packet) {
        DatagramPacket first = packets.get(0);
        int size = first.content().readableBytes();
        return packet.content().readableBytes() == size
                && packet.recipient().equals(first.recipient())
                && (packets.size() + 1) * size <= MAX_BYTES;
    }

    void flush(Channel socket) {
        if (!packets.isEmpty()) {
            writeBatch(socket);
        }
        socket.flush();
    }

    private void writeBatch(Channel socket) {
        DatagramPacket first = packets.get(0);
        int count = packets.size();
        if (count == 1) {
            packets.clear();
            socket.write(first).addListener(CHECKED);
            return;
        }
        int size = first.content().readableBytes();
        CompositeByteBuf all = socket.alloc().compositeDirectBuffer(count);
        packets.forEach(packet -> all.addComponent(true, packet.content()));
        packets.clear();
        socket.write(new SegmentedDatagramPacket(all, size, first.recipient()))
                .addListener(written -> onWritten(written.cause()));
    }

    /** A device without checksum offload refuses segments. QUIC retransmits them, as single datagrams. */
    private void onWritten(@Nullable Throwable failure) {
        LinkageGuard.check(failure);
        if (failure != null) {
            enabledFrom = millis.getAsLong() + RETRY_MILLIS;
            log.atDebug().setCause(failure).log("Segmentation offload has failed, and is suspended");
        }
    }
}
