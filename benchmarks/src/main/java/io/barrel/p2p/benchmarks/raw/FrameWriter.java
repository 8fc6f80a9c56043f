package io.barrel.p2p.benchmarks.raw;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects frames in one buffer, flushed after each loop iteration, or when the write before it is accepted. A node
 * does the same. Without this, each message would be a packet and raw QUIC would be slower than a node. On the loop.
 */
final class FrameWriter {

    private static final int SMALLEST_BUFFER = 256;

    private final Channel stream;
    private @Nullable ByteBuf gathered;
    private List<Consumer<@Nullable Throwable>> takers = new ArrayList<>();
    private boolean inFlight;
    private boolean flushScheduled;
    private boolean closed;

    FrameWriter(Channel stream) {
        this.stream = stream;
    }

    /**
     * Writes a frame with a copy of the payload.
     *
     * @param taken called with null when the frame is accepted, or with the failure; may be null
     */
    void write(int kind, long id, ByteBuffer payload, @Nullable Consumer<@Nullable Throwable> taken) {
        if (closed) {
            if (taken != null) {
                taken.accept(new ClosedChannelException());
            }
            return;
        }
        int size = FrameReader.HEADER + payload.remaining();
        if (gathered == null) {
            gathered = stream.alloc().directBuffer(Math.max(Integer.BYTES + size, SMALLEST_BUFFER));
        }
        gathered.writeInt(size).writeByte(kind).writeLong(id).writeBytes(payload.duplicate());
        if (taken != null) {
            takers.add(taken);
        }
        if (!flushScheduled && !inFlight) {
            flushScheduled = true;
            stream.eventLoop().execute(this::flush);
        }
    }

    private void flush() {
        flushScheduled = false;
        ByteBuf next = gathered;
        if (next == null || inFlight || closed) {
            return;
        }
        List<Consumer<@Nullable Throwable>> nextTakers = takers;
        gathered = null;
        takers = new ArrayList<>();
        inFlight = true;
        stream.writeAndFlush(next).addListener(written -> {
            inFlight = false;
            flush();
            nextTakers.forEach(taker -> taker.accept(written.cause()));
        });
    }

    /** Drops frames that were not written to the stream yet. */
    void close() {
        closed = true;
        if (gathered != null) {
            gathered.release();
            gathered = null;
        }
        List<Consumer<@Nullable Throwable>> lost = takers;
        takers = new ArrayList<>();
        lost.forEach(taker -> taker.accept(new ClosedChannelException()));
    }
}
