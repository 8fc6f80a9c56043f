package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.framing.BufferPool;
import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.PooledBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Writes frames to a stream. Frames are coalesced in one buffer, which is flushed at the end of the loop iteration,
 * or when the previous write has completed: QUIC packetizes each write, so small frames share packets. Frames are
 * queued until the stream is open. A large frame in a pooled buffer is written separately, without a copy.
 */
final class FrameWriter {

    /** Maximum bytes that may wait for a peer that does not read. */
    static final int MAX_PENDING_BYTES = 4 << 20;

    private static final int MIN_BUFFER = 256;

    /** A frame of at least so many bytes gets a buffer with extra capacity. */
    private static final int LARGE = 32 << 10;

    private final Executor afterRead;
    private final ByteBufAllocator allocator;
    private final int extraCapacity;
    private final Runnable onWritten;
    private final Runnable onFailure;

    /** What is written before {@link #coalesced}. */
    private final Queue<Write> ready = new ArrayDeque<>();

    private int readyBytes;
    private @Nullable Channel stream;
    private @Nullable ByteBuf coalesced;
    private int inFlight;
    private boolean flushScheduled;
    private boolean closed;

    /** Whole frames, and the buffer that is held for them; null if they have one of their own. */
    private record Write(ByteBuf bytes, @Nullable PooledBuffer pooled) {

        void end() {
            if (pooled != null) {
                pooled.endSending();
            }
        }
    }

    /**
     * A writer to a stream that is not open yet.
     *
     * @param afterRead runs what sends frames, on the loop
     * @param extraCapacity extra capacity in bytes of a buffer that starts with a large frame, so that it need not grow
     *     for later ones
     * @param onWritten run when a write has completed
     * @param onFailure run when a write failed
     */
    FrameWriter(
            Executor afterRead, ByteBufAllocator allocator, int extraCapacity, Runnable onWritten, Runnable onFailure) {
        this.afterRead = afterRead;
        this.allocator = allocator;
        this.extraCapacity = extraCapacity;
        this.onWritten = onWritten;
        this.onFailure = onFailure;
    }

    /** Writes to that stream from now on. */
    void attach(Channel opened) {
        stream = opened;
        flush();
    }

    /** Takes a frame, which the caller need not keep; false if too much waits already. */
    boolean write(Frame frame) {
        int size = FrameReader.HEADER + frame.size();
        if (pendingBytes() + size > MAX_PENDING_BYTES) {
            return false;
        }
        if (closed) {
            return true;
        }
        if (!tryZeroCopy(frame)) {
            coalesce(frame, size);
        }
        if (!flushScheduled && inFlight == 0) {
            flushScheduled = true;
            afterRead.execute(this::flush);
        }
        return true;
    }

    /** Prepends the header in the frame's own pooled buffer; false if the frame must be copied. */
    private boolean tryZeroCopy(Frame frame) {
        PooledBuffer pooled = frame.pooled();
        if (pooled == null || frame.size() < BufferPool.MIN_POOLED_BYTES) {
            return false;
        }
        ByteBuffer whole =
                pooled.beginSending(FrameReader.HEADER + frame.payload().remaining());
        if (whole == null) {
            return false;
        }
        whole.putInt(1 + frame.size())
                .put((byte) frame.protocol())
                .put(frame.payload().duplicate())
                .clear();
        endCoalescing();
        add(new Write(Unpooled.wrappedBuffer(whole), pooled));
        return true;
    }

    private void coalesce(Frame frame, int size) {
        if (coalesced == null) {
            coalesced = allocator.directBuffer(size < LARGE ? Math.max(size, MIN_BUFFER) : size + extraCapacity);
        }
        coalesced
                .writeInt(1 + frame.size())
                .writeByte(frame.protocol())
                .writeBytes(frame.payload().duplicate())
                .writeBytes(frame.rest().duplicate());
    }

    private void endCoalescing() {
        if (coalesced != null) {
            add(new Write(coalesced, null));
            coalesced = null;
        }
    }

    private void add(Write write) {
        ready.add(write);
        readyBytes += write.bytes().readableBytes();
    }

    /** Bytes that the stream has not taken. */
    int pendingBytes() {
        return inFlight + readyBytes + (coalesced == null ? 0 : coalesced.readableBytes());
    }

    /** Whether the stream has not taken a write yet. */
    boolean isBusy() {
        return inFlight > 0;
    }

    private void flush() {
        flushScheduled = false;
        Channel open = stream;
        if (open == null || inFlight > 0 || closed) {
            return;
        }
        endCoalescing();
        // All are in flight before the first is taken, so that no other flush begins in between.
        inFlight = readyBytes;
        readyBytes = 0;
        for (int left = ready.size(); left > 0 && !closed; left--) {
            Write write = ready.remove();
            int size = write.bytes().readableBytes();
            open.writeAndFlush(write.bytes())
                    .addListener(LinkageGuard.listener(written -> onWriteComplete(write, size, written.isSuccess())));
        }
    }

    private void onWriteComplete(Write write, int size, boolean success) {
        write.end();
        inFlight -= size;
        if (success && inFlight == 0) {
            flush();
            onWritten.run();
        } else if (!success && !closed) {
            onFailure.run();
        }
    }

    /** Drops what has not been handed to the stream. */
    void close() {
        closed = true;
        endCoalescing();
        for (Write write = ready.poll(); write != null; write = ready.poll()) {
            write.bytes().release();
            write.end();
        }
        readyBytes = 0;
    }
}
