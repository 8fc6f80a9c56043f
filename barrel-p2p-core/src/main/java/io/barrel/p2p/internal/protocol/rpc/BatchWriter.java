package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.framing.BufferPool;
import io.barrel.p2p.internal.base.framing.PooledBuffer;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The buffer for the messages of a {@link Batch}. One thread at a time may write, while another one closes it. */
public final class BatchWriter {

    private final ByteBuffer buffer;
    private final @Nullable PooledBuffer pooled;

    /**
     * Takes memory, and copies the first message into it.
     *
     * @param length of that message, in bytes
     * @param expectedBytes how many bytes are likely to follow
     */
    public BatchWriter(BufferPool pool, ByteBuffer first, int length, int expectedBytes) {
        this.pooled = expectedBytes > 0 || length >= BufferPool.MIN_POOLED_BYTES
                ? pool.acquire(SendWindow.MAX_BATCH_BYTES)
                : null;
        this.buffer = pooled == null
                ? ByteBuffer.allocate(Math.min(SendWindow.MAX_BATCH_BYTES, Batch.PREFIX + length + expectedBytes))
                : pooled.contentArea();
        copy(0, first, length);
    }

    /**
     * Copies a message behind others.
     *
     * @param messages how many there are before it
     * @param bytes the sum of their lengths
     * @param payload stays as it is
     * @param length of the payload
     * @return false if it does not fit, or the memory was released
     */
    public boolean write(int messages, int bytes, ByteBuffer payload, int length) {
        int at = messages * Batch.PREFIX + bytes;
        boolean fits = Batch.fits(messages + 1, bytes + length) && at + Batch.PREFIX + length <= buffer.capacity();
        // Retained, because the batch may be closed, sent and released while this thread still copies.
        if (!fits || (pooled != null && !pooled.retain())) {
            return false;
        }
        try {
            copy(at, payload, length);
            return true;
        } finally {
            release();
        }
    }

    private void copy(int at, ByteBuffer payload, int length) {
        buffer.putShort(at, (short) length).put(at + Batch.PREFIX, payload, payload.position(), length);
    }

    /**
     * The batch of the messages that were written first, or the payload itself if there is only one.
     *
     * @param bytes the sum of their lengths
     */
    public ByteBuffer close(int messages, int bytes) {
        int from = messages == 1 ? Batch.PREFIX : 0;
        int length = messages * Batch.PREFIX + bytes - from;
        if (pooled != null) {
            return pooled.content(from, length);
        }
        // No budget counts unused capacity, so it must not be kept while the batch is queued.
        boolean full = from + length == buffer.capacity();
        return full ? buffer.slice(from, length) : ByteBuffer.allocate(length).put(0, buffer, from, length);
    }

    /** The buffer that has the messages, which must be released; null if they are on the heap. */
    public @Nullable PooledBuffer pooled() {
        return pooled;
    }

    /** Releases the pooled buffer once, if there is one. */
    public void release() {
        if (pooled != null) {
            pooled.release();
        }
    }
}
