package io.barrel.p2p.stream;

import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * A pool of buffers for streams. Blocks of the size of a full frame are reused, because new memory must be cleared and
 * is not in the processor's cache. Any thread.
 */
final class Blocks {

    /** A frame with as many bytes as it may have. */
    static final int WHOLE = StreamFrameCodec.DATA_HEADER + Chunk.MOST;

    /** How many blocks are kept: 1 MiB. */
    private static final int MOST_FREE = 16;

    private final BlockingQueue<ByteBuffer> free = new ArrayBlockingQueue<>(MOST_FREE);

    /** An empty buffer with capacity for that many bytes; its content is undefined. */
    ByteBuffer take(int bytes) {
        ByteBuffer used = bytes == WHOLE ? free.poll() : null;
        return used == null ? ByteBuffer.allocate(bytes) : used.clear();
    }

    /** Returns a buffer from {@link #take} that is no longer used. */
    void giveBack(ByteBuffer buffer) {
        if (buffer.capacity() == WHOLE) {
            free.offer(buffer);
        }
    }
}
