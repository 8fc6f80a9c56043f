package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The send side of a stream: the bytes that the application wrote and the peer has not acknowledged. Its capacity
 * grows while everything is in flight and the application could write more.
 *
 * <p>Its state is confined to the loop. Any thread may read the volatile counts of bytes.
 */
final class StreamSendBuffer {

    /** The capacity of a new stream. */
    static final int INITIAL_CAPACITY = StreamReceiveBuffer.INITIAL_WINDOW;

    private static final int MAX_CAPACITY = StreamReceiveBuffer.MAX_WINDOW;

    /** Below this window, frames are split to what may be sent: with a larger one a full frame soon fits. */
    private static final int SMALL_WINDOW_BYTES = 4 * StreamChunk.MAX_BYTES;

    /** The min size to which frames are split. */
    private static final int MIN_SPLIT_BYTES = 2 << 10;

    private final BufferBudget budget;
    private final Deque<StreamChunk> queue = new ArrayDeque<>();
    private final Deque<StreamChunk> inFlight = new ArrayDeque<>();
    private int capacity = INITIAL_CAPACITY;
    private long memory;
    private volatile long written;
    private boolean finished;
    private long sent;
    private long arrived;
    private volatile long read;
    private long limit;

    /** The initial capacity is reserved from the budget already. */
    StreamSendBuffer(BufferBudget budget) {
        this.budget = budget;
    }

    /** So many bytes may be sent in all. */
    void raiseLimit(long bytes) {
        limit = Math.max(limit, bytes);
    }

    void write(List<StreamChunk> chunks) {
        if (finished) {
            throw new IllegalStateException("nothing can be written after the end of a stream");
        }
        chunks.forEach(this::add);
    }

    private void add(StreamChunk chunk) {
        long before = written;
        StreamChunk tail = queue.peekLast();
        if (tail == null || !tail.tryAppend(chunk)) {
            StreamChunk added = tail == null ? chunk : chunk.withSpareCapacity();
            added.setOffset(before);
            queue.add(added);
            memory += added.memory();
        }
        written = before + chunk.length();
    }

    void finish() {
        if (!finished) {
            add(StreamChunk.end());
            finished = true;
        }
    }

    boolean isFinished() {
        return finished;
    }

    /** Whether the application may write more. */
    boolean isWritable() {
        return memory < capacity;
    }

    /** The next frame; null if there is none, or the peer does not take it yet. To be copied before the next call. */
    @Nullable
    ByteBuffer next(long id, boolean opener) {
        StreamChunk chunk = queue.peek();
        if (chunk == null) {
            grow();
            return null;
        }
        if (exceedsLimit(chunk)) {
            return sendPartial(chunk, id, opener);
        }
        queue.remove();
        StreamChunk following = queue.peek();
        return send(chunk, id, opener, following != null && exceedsLimit(following));
    }

    private @Nullable ByteBuffer sendPartial(StreamChunk chunk, long id, boolean opener) {
        int allowed = (int) (limit - chunk.end(false) + chunk.length());
        if (allowed < MIN_SPLIT_BYTES || limit - arrived >= SMALL_WINDOW_BYTES) {
            return null;
        }
        StreamChunk first = chunk.split(allowed);
        memory += first.memory();
        return send(first, id, opener, true);
    }

    private ByteBuffer send(StreamChunk chunk, long id, boolean opener, boolean more) {
        inFlight.add(chunk);
        sent = Math.max(sent, chunk.end(true));
        return chunk.frame(id, opener, more);
    }

    private void grow() {
        if (!isWritable() && capacity < MAX_CAPACITY && budget.tryGrow(capacity)) {
            capacity *= 2;
        }
    }

    private boolean exceedsLimit(StreamChunk chunk) {
        return chunk.end(false) > limit;
    }

    /**
     * Handles a window update of the peer.
     *
     * @return whether it has made progress
     * @throws MalformedInputException if it has more than was sent
     */
    boolean onWindowUpdate(StreamFrame.Window window) {
        if (window.arrived() > sent || window.read() > window.arrived()) {
            throw new MalformedInputException("read " + window.read() + " and received " + window.arrived() + " of "
                    + sent + " bytes of a stream");
        }
        boolean progressed = window.read() > read || window.arrived() > arrived;
        read = Math.max(read, window.read());
        arrived = Math.max(arrived, window.arrived());
        raiseLimit(window.limit());
        releaseAcked(inFlight);
        releaseAcked(queue);
        return progressed;
    }

    private void releaseAcked(Deque<StreamChunk> chunks) {
        while (!chunks.isEmpty() && chunks.element().end(true) <= arrived) {
            StreamChunk chunk = chunks.remove();
            memory -= chunk.memory();
            chunk.release(budget.blocks());
        }
    }

    /** There is a new link: the unacknowledged bytes are retransmitted. */
    void scheduleRetransmit() {
        while (!inFlight.isEmpty()) {
            queue.addFirst(inFlight.removeLast());
        }
    }

    /** Whether sent bytes are unacknowledged. */
    boolean hasUnacked() {
        return !inFlight.isEmpty();
    }

    /** Whether the other application has read everything, with the end. */
    boolean isRead() {
        return finished && read > written;
    }

    /** Any thread. */
    long written() {
        return written;
    }

    /** How many bytes the other application has read. Any thread. */
    long read() {
        return Math.min(read, written);
    }

    /** Nothing more is sent. */
    void clear() {
        queue.clear();
        inFlight.clear();
        memory = 0;
        budget.release(capacity);
        capacity = 0;
    }
}
