package io.barrel.p2p.internal.protocol.stream;

import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * A pool of buffers for streams. Blocks of the size of a full frame are reused, because new memory must be cleared and
 * is not in the processor's cache. Any thread may call it, and a concurrent queue holds the free blocks.
 */
final class BlockPool {

    /** A frame with as many bytes as it may have. */
    static final int FULL_FRAME_BYTES = StreamFrameCodec.DATA_HEADER + StreamChunk.MAX_BYTES;

    /** How many blocks are kept: 1 MiB. */
    private static final int MAX_FREE = 16;

    private final BlockingQueue<ByteBuffer> free = new ArrayBlockingQueue<>(MAX_FREE);

    /** An empty buffer with capacity for that many bytes; its content is undefined. */
    ByteBuffer acquire(int bytes) {
        ByteBuffer used = bytes == FULL_FRAME_BYTES ? free.poll() : null;
        return used == null ? ByteBuffer.allocate(bytes) : used.clear();
    }

    /** Returns a buffer from {@link #acquire} that is no longer used. */
    void release(ByteBuffer buffer) {
        if (buffer.capacity() == FULL_FRAME_BYTES) {
            free.offer(buffer);
        }
    }
}
