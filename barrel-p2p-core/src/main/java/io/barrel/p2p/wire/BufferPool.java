package io.barrel.p2p.wire;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Direct buffers for the content of frames, which a stream can take without a copy. They are allocated when first needed and then used again. Only
 * the garbage collector frees them, so none is freed while a thread still reads it. Any thread.
 */
public final class BufferPool {

    /** Less content than this, in bytes, is copied faster than it is written alone. */
    public static final int WORTHWHILE = 16 << 10;

    /** The capacity of all buffers of one size, in bytes: twice what a conversation may have in flight. */
    static final int EACH_SIZE = 2 << 20;

    private static final Logger log = LoggerFactory.getLogger(BufferPool.class);

    private final IntFunction<ByteBuffer> allocator;
    private final List<OfSize> sizes = Stream.of(32, 64, 128, 256)
            .map(kibibytes -> new OfSize(kibibytes << 10))
            .toList();

    /** A pool that has no memory yet. */
    public BufferPool() {
        this(ByteBuffer::allocateDirect);
    }

    BufferPool(IntFunction<ByteBuffer> allocator) {
        this.allocator = allocator;
    }

    /** Acquires a buffer for that many bytes; null if there are none that large, or all of them are in use. */
    public @Nullable PooledBuffer take(int bytes) {
        for (OfSize size : sizes) {
            if (bytes <= size.room) {
                ByteBuffer memory = size.take();
                return memory == null ? null : new PooledBuffer(memory, size::giveBack);
            }
        }
        return null;
    }

    /** How many buffers are in use. */
    public int taken() {
        return sizes.stream().mapToInt(OfSize::taken).sum();
    }

    /** The buffers of one size. The one that was used last is used first, because it may still be in the processor's cache. */
    private final class OfSize {

        private final int room;
        private final Deque<ByteBuffer> free = new ArrayDeque<>();
        private int most;
        private int taken;

        OfSize(int room) {
            this.room = room;
            this.most = EACH_SIZE / room;
        }

        @Nullable
        ByteBuffer take() {
            ByteBuffer memory;
            synchronized (this) {
                memory = free.pollLast();
                if (memory == null && taken >= most) {
                    return null;
                }
                taken++;
            }
            // Without the lock, which the loop needs: the JDK waits for a collection if direct memory is short.
            return memory == null ? allocate() : memory;
        }

        private @Nullable ByteBuffer allocate() {
            try {
                return allocator.apply(PooledBuffer.HEADROOM + room);
            } catch (OutOfMemoryError e) {
                synchronized (this) {
                    taken--;
                    most = 0;
                }
                log.atDebug().setCause(e).log("No further direct buffers of {} bytes are allocated", room);
                return null;
            }
        }

        synchronized void giveBack(ByteBuffer memory) {
            taken--;
            free.addLast(memory);
        }

        synchronized int taken() {
            return taken;
        }
    }
}
