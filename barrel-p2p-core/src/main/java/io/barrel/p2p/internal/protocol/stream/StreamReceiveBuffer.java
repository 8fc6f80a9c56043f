package io.barrel.p2p.internal.protocol.stream;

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
 *
 * <p>Its state is confined to the loop. Any thread may read the volatile counts of bytes.
 */
final class StreamReceiveBuffer {

    /** The window of a new stream. */
    static final int INITIAL_WINDOW = 256 << 10;

    /** The max window, and the max bytes in flight: 20 ms at 200 MB/s, or 400 ms at 10 MB/s. */
    static final int MAX_WINDOW = 4 << 20;

    /** A window update is sent after this fraction of what the peer may send. */
    private static final int ACKS_PER_WINDOW = 4;

    /** Max frames between two window updates: small ones take more memory at the peer than they have bytes. */
    private static final int MAX_ACK_PENDING_FRAMES = 256;

    /** The application gets so much at once, or one frame more. */
    private static final int MAX_READ_BYTES = 256 << 10;

    /** Small frames are coalesced in blocks of this size. */
    private static final int BLOCK = 8 << 10;

    private final BufferBudget budget;
    private final ReceiveCredit credit = new ReceiveCredit(INITIAL_WINDOW, MAX_WINDOW);
    private final Deque<ByteBuffer> blocks = new ArrayDeque<>();
    private int window;
    private volatile long bytes;

    /** How many bytes {@link #blocks} has. */
    private volatile int unread;

    private long consumed;
    private boolean ended;
    private boolean endConsumed;
    private boolean starved;
    private boolean ackDue;
    private int ackPendingFrames;
    private long ackSentArrived;
    private long ackSentRead;
    private long ackSentLimit;

    /** The initial window is advertised when the stream is opened, and is reserved from the budget already. */
    StreamReceiveBuffer(BufferBudget budget) {
        this.budget = budget;
        this.window = INITIAL_WINDOW;
        this.ackSentLimit = INITIAL_WINDOW;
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
        if (known < 0 || end > ackSentLimit || (ended && end > bytes)) {
            throw new MalformedInputException("bytes " + data.offset() + " to " + end + " of a stream came after "
                    + bytes + (ended ? ", its last" : "") + ", and at most " + ackSentLimit + " were allowed");
        }
        ackPendingFrames++;
        if (end > bytes) {
            content.position(content.position() + (int) known);
            add(content);
            unread = (int) (end - consumed);
            bytes = end;
        } else {
            // The peer may not know that these bytes have arrived.
            ackDue = true;
        }
        ended |= data.last() && end == bytes;
        // Whether unread bytes limit the peer. If not, the path is the limit, and a larger window would not help.
        boolean limitedByReader = consumed + window < bytes + credit.bytes();
        credit.onArrived(bytes, data.more(), limitedByReader, now);
        starved |= data.more() && limitedByReader;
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
        return budget.blocks().acquire(bytes == StreamChunk.MAX_BYTES ? BlockPool.FULL_FRAME_BYTES : bytes);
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
        while (!blocks.isEmpty() && size < MAX_READ_BYTES) {
            ByteBuffer block = blocks.remove();
            size += block.limit();
            next.add(block);
        }
        consumed += size;
        unread = (int) (bytes - consumed);
        endConsumed |= next.isEmpty();
        if (starved && blocks.isEmpty()) {
            starved = false;
            grow();
        }
        return next;
    }

    private void grow() {
        if (window < MAX_WINDOW && budget.tryGrow(window)) {
            window *= 2;
            ackDue = true;
        }
    }

    /** Whether a window update must be sent now. */
    boolean isAckDue() {
        int ackThreshold = Math.max(1, Math.min(window, credit.bytes()) / ACKS_PER_WINDOW);
        return ackDue
                || ackPendingFrames >= MAX_ACK_PENDING_FRAMES
                || limit() - ackSentLimit >= ackThreshold
                || bytes - ackSentArrived >= ackThreshold
                || (ended && ackSentArrived < arrived())
                || (endConsumed && ackSentRead < read());
    }

    /** Makes a window update due, if anything has changed since the last. */
    void ackIfChanged() {
        ackDue |= ackSentArrived < arrived() || ackSentRead < read();
    }

    /** Makes a window update due in any case. */
    void forceAck() {
        ackDue = true;
    }

    /** Creates the next window update, and records it as sent. */
    StreamFrame.Window windowUpdate(long id, boolean opener, long now) {
        ackDue = false;
        ackPendingFrames = 0;
        ackSentArrived = arrived();
        ackSentRead = read();
        if (limit() > ackSentLimit) {
            credit.onGranted(ackSentLimit, bytes, now);
            ackSentLimit = limit();
        }
        return new StreamFrame.Window(id, opener, ackSentArrived, ackSentRead, ackSentLimit);
    }

    private long arrived() {
        return bytes + (ended ? 1 : 0);
    }

    private long read() {
        return consumed + (endConsumed ? 1 : 0);
    }

    private long limit() {
        return Math.min(consumed + window, bytes + credit.bytes());
    }

    /** Whether the application has read everything, with the end. */
    boolean isRead() {
        return endConsumed;
    }

    /** How many bytes have arrived. Any thread. */
    long bytes() {
        return bytes;
    }

    /** How many bytes the application can take. Any thread. */
    int unread() {
        return unread;
    }

    /** The application reads no more. */
    void clear() {
        blocks.clear();
        unread = 0;
        budget.release(window);
        window = 0;
    }
}
