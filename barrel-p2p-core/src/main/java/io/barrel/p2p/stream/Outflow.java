package io.barrel.p2p.stream;

import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The send side of a stream: the bytes that the application wrote and the peer has not acknowledged. Its capacity
 * grows while everything is in flight and the application could write more.
 */
final class Outflow {

    /** The capacity of a new stream. */
    static final int FIRST_ROOM = Inflow.FIRST_WINDOW;

    private static final int MAX_ROOM = Inflow.MAX_WINDOW;

    /** Below this window, frames are split to what may be sent: with a larger one a full frame soon fits. */
    private static final int LITTLE = 4 * Chunk.MOST;

    /** The min size to which they are split. */
    private static final int SMALLEST = 2 << 10;

    private final BufferBudget budget;
    private final Deque<Chunk> waiting = new ArrayDeque<>();
    private final Deque<Chunk> flight = new ArrayDeque<>();
    private int room = FIRST_ROOM;
    private long memory;
    private volatile long written;
    private boolean finished;
    private long sent;
    private long arrived;
    private volatile long read;
    private long limit;

    /** The initial capacity is reserved from the budget already. */
    Outflow(BufferBudget budget) {
        this.budget = budget;
    }

    /** So many bytes may be sent in all. */
    void allow(long bytes) {
        limit = Math.max(limit, bytes);
    }

    void write(List<Chunk> chunks) {
        if (finished) {
            throw new IllegalStateException("nothing can be written after the end of a stream");
        }
        chunks.forEach(this::add);
    }

    private void add(Chunk chunk) {
        long before = written;
        Chunk tail = waiting.peekLast();
        if (tail == null || !tail.join(chunk)) {
            Chunk added = tail == null ? chunk : chunk.roomy();
            added.place(before);
            waiting.add(added);
            memory += added.memory();
        }
        written = before + chunk.length();
    }

    void finish() {
        if (!finished) {
            add(Chunk.end());
            finished = true;
        }
    }

    boolean isFinished() {
        return finished;
    }

    /** Whether the application may write more. */
    boolean hasRoom() {
        return memory < room;
    }

    /** The next frame; null if there is none, or the peer does not take it yet. To be copied before the next call. */
    @Nullable
    ByteBuffer next(long id, boolean opener) {
        Chunk chunk = waiting.peek();
        if (chunk == null) {
            grow();
            return null;
        }
        if (isTooFar(chunk)) {
            return part(chunk, id, opener);
        }
        waiting.remove();
        Chunk following = waiting.peek();
        return send(chunk, id, opener, following != null && isTooFar(following));
    }

    private @Nullable ByteBuffer part(Chunk chunk, long id, boolean opener) {
        int allowed = (int) (limit - chunk.end(false) + chunk.length());
        if (allowed < SMALLEST || limit - arrived >= LITTLE) {
            return null;
        }
        Chunk first = chunk.split(allowed);
        memory += first.memory();
        return send(first, id, opener, true);
    }

    private ByteBuffer send(Chunk chunk, long id, boolean opener, boolean more) {
        flight.add(chunk);
        sent = Math.max(sent, chunk.end(true));
        return chunk.frame(id, opener, more);
    }

    private void grow() {
        if (!hasRoom() && room < MAX_ROOM && budget.grow(room)) {
            room *= 2;
        }
    }

    private boolean isTooFar(Chunk chunk) {
        return chunk.end(false) > limit;
    }

    /**
     * Handles a window update of the peer.
     *
     * @return whether it has made progress
     * @throws MalformedInputException if it has more than was sent
     */
    boolean confirm(StreamFrame.Window window) {
        if (window.arrived() > sent || window.read() > window.arrived()) {
            throw new MalformedInputException("read " + window.read() + " and received " + window.arrived() + " of "
                    + sent + " bytes of a stream");
        }
        boolean further = window.read() > read || window.arrived() > arrived;
        read = Math.max(read, window.read());
        arrived = Math.max(arrived, window.arrived());
        allow(window.limit());
        forget(flight);
        forget(waiting);
        return further;
    }

    private void forget(Deque<Chunk> chunks) {
        while (!chunks.isEmpty() && chunks.element().end(true) <= arrived) {
            Chunk chunk = chunks.remove();
            memory -= chunk.memory();
            chunk.giveBack(budget.blocks());
        }
    }

    /** There is a new link: the unacknowledged bytes are retransmitted. */
    void repeat() {
        while (!flight.isEmpty()) {
            waiting.addFirst(flight.removeLast());
        }
    }

    /** Whether sent bytes are unacknowledged. */
    boolean isUnconfirmed() {
        return !flight.isEmpty();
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
        waiting.clear();
        flight.clear();
        memory = 0;
        budget.giveBack(room);
        room = 0;
    }
}
