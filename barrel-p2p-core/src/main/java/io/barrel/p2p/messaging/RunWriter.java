package io.barrel.p2p.messaging;

import io.barrel.p2p.wire.BufferPool;
import io.barrel.p2p.wire.PooledBuffer;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The memory into which the messages of a {@link Run} are copied. One thread at a time may write, while another one closes it. */
public final class RunWriter {

    private final ByteBuffer room;
    private final @Nullable PooledBuffer pooled;

    /**
     * Takes memory, and copies the first message into it.
     *
     * @param length of that message, in bytes
     * @param more how many bytes are likely to follow
     */
    public RunWriter(BufferPool pool, ByteBuffer first, int length, int more) {
        this.pooled = more > 0 || length >= BufferPool.WORTHWHILE ? pool.take(Outgoing.FULL) : null;
        this.room = pooled == null
                ? ByteBuffer.allocate(Math.min(Outgoing.FULL, Run.PREFIX + length + more))
                : pooled.room();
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
        int at = messages * Run.PREFIX + bytes;
        boolean fits = Run.fits(messages + 1, bytes + length) && at + Run.PREFIX + length <= room.capacity();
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
        room.putShort(at, (short) length).put(at + Run.PREFIX, payload, payload.position(), length);
    }

    /**
     * The batch of the messages that were written first, or the payload itself if there is only one.
     *
     * @param bytes the sum of their lengths
     */
    public ByteBuffer close(int messages, int bytes) {
        int from = messages == 1 ? Run.PREFIX : 0;
        int length = messages * Run.PREFIX + bytes - from;
        if (pooled != null) {
            return pooled.content(from, length);
        }
        // No budget counts unused capacity, so it must not be kept while the batch is queued.
        boolean full = from + length == room.capacity();
        return full ? room.slice(from, length) : ByteBuffer.allocate(length).put(0, room, from, length);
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
