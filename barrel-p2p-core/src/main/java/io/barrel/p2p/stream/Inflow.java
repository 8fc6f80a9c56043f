package io.barrel.p2p.stream;

import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The receive side of a stream: the bytes that have arrived and are unread, and flow control. The peer may send one
 * window beyond what the application has read, but at most the credit beyond what has arrived. The window grows when
 * it was the limit and the application reads everything.
 */
final class Inflow {

    /** The window of a new stream. */
    static final int FIRST_WINDOW = 256 << 10;

    /** The max window, and the max bytes in flight: 20 ms at 200 MB/s, or 400 ms at 10 MB/s. */
    static final int MAX_WINDOW = 4 << 20;

    /** A window update is sent after this fraction of what the peer may send. */
    private static final int PARTS = 4;

    /** Max frames between two window updates: small ones take more memory at the peer than they have bytes. */
    private static final int MOST_UNTOLD = 256;

    /** The application gets so much at once, or one frame more. */
    private static final int MOST = 256 << 10;

    /** Small frames are coalesced in blocks of this size. */
    private static final int BLOCK = 8 << 10;

    private final BufferBudget budget;
    private final Allowance underWay = new Allowance(FIRST_WINDOW, MAX_WINDOW);
    private final Deque<ByteBuffer> blocks = new ArrayDeque<>();
    private int window;
    private volatile long bytes;
    private long taken;
    private boolean ended;
    private boolean endTaken;
    private boolean starved;
    private boolean due;
    private int untold;
    private long toldArrived;
    private long toldRead;
    private long toldLimit;

    /** The initial window is advertised when the stream is opened, and is reserved from the budget already. */
    Inflow(BufferBudget budget) {
        this.budget = budget;
        this.window = FIRST_WINDOW;
        this.toldLimit = FIRST_WINDOW;
    }

    /**
     * Accepts received data. Retransmitted bytes that have arrived before are ignored.
     *
     * @throws MalformedInputException if something is missing before it, or it is more than the peer may send
     */
    void receive(StreamFrame.Data data, long now) {
        ByteBuffer content = data.content().duplicate();
        long known = bytes - data.offset();
        long end = data.offset() + content.remaining();
        if (known < 0 || end > toldLimit || (ended && end > bytes)) {
            throw new MalformedInputException("bytes " + data.offset() + " to " + end + " of a stream came after "
                    + bytes + (ended ? ", its last" : "") + ", and at most " + toldLimit + " were allowed");
        }
        untold++;
        if (end > bytes) {
            content.position(content.position() + (int) known);
            add(content);
            bytes = end;
        } else {
            // The peer may not know that it has arrived.
            due = true;
        }
        ended |= data.last() && end == bytes;
        // Otherwise the path is the limit, and a larger window would not help.
        boolean unread = taken + window < bytes + underWay.bytes();
        underWay.arrived(bytes, data.more(), unread, now);
        starved |= data.more() && unread;
    }

    private void add(ByteBuffer content) {
        int length = content.remaining();
        ByteBuffer tail = blocks.peekLast();
        if (tail == null || tail.capacity() - tail.limit() < length) {
            // An application that reads at once needs no spare capacity.
            tail = block(tail == null ? length : Math.max(length, BLOCK)).limit(0);
            blocks.add(tail);
        }
        int end = tail.limit();
        tail.limit(end + length);
        tail.put(end, content, content.position(), length);
    }

    private ByteBuffer block(int bytes) {
        return budget.blocks().take(bytes == Chunk.MOST ? Blocks.WHOLE : bytes);
    }

    /** Whether there are bytes for the application, or the end of the stream. */
    boolean isReadable() {
        return !blocks.isEmpty() || ended;
    }

    /** Whether there are bytes for the application. */
    boolean hasBytes() {
        return !blocks.isEmpty();
    }

    /** What the application reads next; nothing at the end of the stream. */
    List<ByteBuffer> take() {
        List<ByteBuffer> next = new ArrayList<>();
        int size = 0;
        while (!blocks.isEmpty() && size < MOST) {
            ByteBuffer block = blocks.remove();
            size += block.limit();
            next.add(block);
        }
        taken += size;
        endTaken |= next.isEmpty();
        if (starved && blocks.isEmpty()) {
            starved = false;
            grow();
        }
        return next;
    }

    private void grow() {
        if (window < MAX_WINDOW && budget.grow(window)) {
            window *= 2;
            due = true;
        }
    }

    /** Whether a window update must be sent now. */
    boolean mustTell() {
        int part = Math.max(1, Math.min(window, underWay.bytes()) / PARTS);
        return due
                || untold >= MOST_UNTOLD
                || limit() - toldLimit >= part
                || bytes - toldArrived >= part
                || (ended && toldArrived < arrived())
                || (endTaken && toldRead < read());
    }

    /** Makes a window update due, if anything has changed since the last. */
    void remind() {
        due |= toldArrived < arrived() || toldRead < read();
    }

    /** Makes a window update due in any case. */
    void repeat() {
        due = true;
    }

    /** Creates the next window update, and records it as sent. */
    StreamFrame.Window tell(long id, boolean opener, long now) {
        due = false;
        untold = 0;
        toldArrived = arrived();
        toldRead = read();
        if (limit() > toldLimit) {
            underWay.told(toldLimit, bytes, now);
            toldLimit = limit();
        }
        return new StreamFrame.Window(id, opener, toldArrived, toldRead, toldLimit);
    }

    private long arrived() {
        return bytes + (ended ? 1 : 0);
    }

    private long read() {
        return taken + (endTaken ? 1 : 0);
    }

    private long limit() {
        return Math.min(taken + window, bytes + underWay.bytes());
    }

    /** Whether the application has read everything, with the end. */
    boolean isRead() {
        return endTaken;
    }

    /** How many bytes have arrived. Any thread. */
    long bytes() {
        return bytes;
    }

    /** The application reads no more. */
    void clear() {
        blocks.clear();
        budget.giveBack(window);
        window = 0;
    }
}
