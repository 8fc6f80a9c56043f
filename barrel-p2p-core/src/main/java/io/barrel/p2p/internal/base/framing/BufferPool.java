package io.barrel.p2p.internal.base.framing;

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
 * Direct buffers for the content of frames, which a stream can take without a copy. They are allocated lazily and
 * reused. Only the garbage collector frees them, so none is freed while a thread still reads it. Any thread may call
 * it; each size of buffer has its own monitor.
 *
 * <p>Netty's pool is not used, because state machines must not know Netty, and it frees memory explicitly. A buffer is
 * reused only after the stream has released it too, or a peer that acknowledges early could receive messages for other
 * peers.
 */
public final class BufferPool {

    /** Less content than this, in bytes, is copied faster than it is written alone. */
    public static final int MIN_POOLED_BYTES = 16 << 10;

    /** The capacity of all buffers of one size, in bytes: twice what a conversation may have in flight. */
    static final int BYTES_PER_SIZE_CLASS = 2 << 20;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.wire.BufferPool");

    private final IntFunction<ByteBuffer> allocator;
    private final List<SizeClass> sizes = Stream.of(32, 64, 128, 256)
            .map(kibibytes -> new SizeClass(kibibytes << 10))
            .toList();

    /** A pool that has no memory yet. */
    public BufferPool() {
        this(ByteBuffer::allocateDirect);
    }

    BufferPool(IntFunction<ByteBuffer> allocator) {
        this.allocator = allocator;
    }

    /** Acquires a buffer for that many bytes; null if there are none that large, or all of them are in use. */
    public @Nullable PooledBuffer acquire(int bytes) {
        for (SizeClass size : sizes) {
            if (bytes <= size.capacity) {
                ByteBuffer memory = size.acquire();
                return memory == null ? null : new PooledBuffer(memory, size::release);
            }
        }
        return null;
    }

    /** How many buffers are in use. */
    public int inUse() {
        return sizes.stream().mapToInt(SizeClass::inUse).sum();
    }

    /** The buffers of one size. The last one used is reused first, because it may still be in the processor's cache. */
    private final class SizeClass {

        private final int capacity;
        private final Deque<ByteBuffer> free = new ArrayDeque<>();
        private int maxBuffers;
        private int inUse;

        SizeClass(int capacity) {
            this.capacity = capacity;
            this.maxBuffers = BYTES_PER_SIZE_CLASS / capacity;
        }

        @Nullable
        ByteBuffer acquire() {
            ByteBuffer memory;
            synchronized (this) {
                memory = free.pollLast();
                if (memory == null && inUse >= maxBuffers) {
                    return null;
                }
                inUse++;
            }
            // Without the lock, which the loop needs: the JDK waits for a collection if direct memory is short.
            return memory == null ? allocate() : memory;
        }

        private @Nullable ByteBuffer allocate() {
            try {
                return allocator.apply(PooledBuffer.HEADROOM + capacity);
            } catch (OutOfMemoryError e) {
                synchronized (this) {
                    inUse--;
                    maxBuffers = 0;
                }
                log.atDebug().setCause(e).log("No further direct buffers of {} bytes are allocated", capacity);
                return null;
            }
        }

        synchronized void release(ByteBuffer memory) {
            inUse--;
            free.addLast(memory);
        }

        synchronized int inUse() {
            return inUse;
        }
    }
}
