package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.io.link.Link;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.incubator.codec.quic.QuicStreamChannel;
import io.netty.incubator.codec.quic.QuicStreamType;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The data streams of a link: each end opens its own when it has something to send on them, and reads those of the
 * other. Confined to the loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
final class DataLanes {

    private static final int MAX_LANES = Link.LANES + Link.STREAM_LANES;

    private final QuicConnection connection;
    private final QuicLink link;
    private final @Nullable FrameWriter[] writers = new FrameWriter[MAX_LANES];
    private final boolean[] full = new boolean[MAX_LANES];
    private int accepted;
    private boolean enabled;

    DataLanes(QuicConnection connection, QuicLink link) {
        this.connection = connection;
        this.link = link;
    }

    /** The peer is known to have the link: a stream that came earlier would break it. Lanes open from now on. */
    void enable() {
        if (!enabled) {
            enabled = true;
            for (int lane = 0; lane < writers.length; lane++) {
                FrameWriter writer = writers[lane];
                if (writer != null) {
                    open(writer);
                }
            }
        }
    }

    boolean write(int lane, Frame frame) {
        FrameWriter writer = writers[lane];
        if (writer == null) {
            writer = new FrameWriter(
                    connection.connections().afterRead(),
                    connection.channel().alloc(),
                    lane < Link.LANES ? 0 : Link.LANE_HIGH_WATER,
                    () -> onWritten(lane),
                    () -> link.broken("a data stream does not accept writes"));
            writers[lane] = writer;
            if (enabled) {
                open(writer);
            }
        }
        boolean written = writer.write(frame);
        full[lane] |= writer.pendingBytes() >= Link.LANE_HIGH_WATER;
        return written;
    }

    int pendingBytes(int lane) {
        FrameWriter writer = writers[lane];
        return writer == null ? 0 : writer.pendingBytes();
    }

    /** Whether a stream has not taken a write yet. */
    boolean isBusy() {
        for (FrameWriter writer : writers) {
            if (writer != null && writer.isBusy()) {
                return true;
            }
        }
        return false;
    }

    private void onWritten(int lane) {
        if (full[lane] && pendingBytes(lane) < Link.LANE_HIGH_WATER / 2) {
            full[lane] = false;
            connection.connections().listener().drained(link, lane);
        }
    }

    private void open(FrameWriter writer) {
        // Nothing is sent in the other direction.
        connection
                .channel()
                .createStream(QuicStreamType.BIDIRECTIONAL, new ChannelInboundHandlerAdapter())
                .addListener(LinkageGuard.listener((Future<QuicStreamChannel> opened) -> {
                    if (opened.isSuccess()) {
                        QuicStreamChannel stream = opened.getNow();
                        stream.config().setAllowHalfClosure(false);
                        stream.writeAndFlush(StreamPreamble.of(stream, QuicConnection.DATA_TAG));
                        writer.attach(stream);
                        connection.connections().afterRead().flush();
                    } else {
                        link.broken("a data stream could not be opened: " + opened.cause());
                    }
                }));
    }

    /** The peer opened a data stream; null if it has too many already. */
    @Nullable
    ChannelHandler accept() {
        return ++accepted > MAX_LANES ? null : new FrameReader(link, link::receivedOnLane);
    }

    void close() {
        for (FrameWriter writer : writers) {
            if (writer != null) {
                writer.close();
            }
        }
    }
}
