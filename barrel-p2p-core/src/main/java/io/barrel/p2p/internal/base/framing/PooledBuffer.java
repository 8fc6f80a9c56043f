package io.barrel.p2p.internal.base.framing;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A reference-counted lease of a buffer of a {@link BufferPool}, with headroom for a header before its content. The
 * memory returns to the pool with the last release, and views of it must not be used from then on. Any thread may
 * change the atomic count. One thread sets the content, and from then on only the loop uses the other fields.
 */
public final class PooledBuffer {

    /** The longest header that fits before the content, in bytes. */
    static final int HEADROOM = 1 << 10;

    private final ByteBuffer memory;
    private final Consumer<ByteBuffer> pool;
    private final AtomicInteger refCount = new AtomicInteger(1);
    private int start = HEADROOM;
    private int length;
    private boolean sending;

    PooledBuffer(ByteBuffer memory, Consumer<ByteBuffer> pool) {
        this.memory = memory;
        this.pool = pool;
    }

    /** A view of the whole content area. Any thread. */
    public ByteBuffer contentArea() {
        return memory.slice(HEADROOM, memory.capacity() - HEADROOM);
    }

    /**
     * Sets the content's range in the {@linkplain #contentArea area}, and returns a view of it. Once, before sending.
     */
    public ByteBuffer content(int offset, int bytes) {
        start = HEADROOM + offset;
        length = bytes;
        return memory.slice(start, length);
    }

    /** Increments the reference count; false if the memory has returned to the pool. Any thread. */
    public boolean retain() {
        return refCount.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /**
     * Decrements the reference count. Any thread.
     *
     * @throws IllegalStateException if it is 0 already
     */
    public void release() {
        int before = refCount.getAndUpdate(count -> Math.max(0, count - 1));
        if (before == 0) {
            throw new IllegalStateException("a buffer was released more often than it was held");
        }
        if (before == 1) {
            pool.accept(memory);
        }
    }

    /**
     * Holds the buffer for a stream, until {@link #endSending}. On the loop.
     *
     * @param header length in bytes
     * @return space for the header, followed by the content; null if the header is too long, or another stream still
     * reads the one before
     */
    public @Nullable ByteBuffer beginSending(int header) {
        if (sending || header > HEADROOM || !retain()) {
            return null;
        }
        sending = true;
        return memory.slice(start - header, header + length);
    }

    /** The stream has taken the whole frame, or never will. On the loop. */
    public void endSending() {
        sending = false;
        release();
    }
}
