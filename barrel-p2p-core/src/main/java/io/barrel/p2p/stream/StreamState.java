package io.barrel.p2p.stream;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one end of a stream (docs/protocol.md, Streams): its send buffer, its receive buffer and its
 * timeouts. It does no I/O and has no thread or clock: the time is passed in, in microseconds. After each call,
 * {@link #notice} and {@link #next} return the frames to send. Not thread-safe, except where a method says so.
 */
public final class StreamState {

    /** The window of a new stream, which both nodes advertise when it is opened. */
    public static final int FIRST_WINDOW = Inflow.FIRST_WINDOW;

    /**
     * The max time between two window updates, in microseconds. This keeps the link alive, and ends a stream that the
     * peer no longer knows.
     */
    static final long KEEP_ALIVE = 10_000_000;

    /** How long the other application may read nothing, in microseconds, if this one has closed the stream and left bytes unread. */
    static final long UNREAD = 30_000_000;

    private final StreamTerms terms;
    private final BufferBudget budget;
    private final Outflow out;
    private final Inflow in;
    private final long begunAt;
    private long active;
    private long spoke;
    private boolean accepted;
    private boolean closed;
    private @Nullable StreamEnd end;
    private boolean endTold;

    /** Whether the peer has sent its position over this link. It has not if an earlier version has replaced it. */
    private boolean heard = true;

    private StreamState(StreamTerms terms, BufferBudget budget, long now) {
        this.terms = terms;
        this.budget = budget;
        this.out = new Outflow(budget);
        this.in = new Inflow(budget);
        this.begunAt = now;
        this.active = now;
        this.spoke = now;
        this.accepted = !terms.key().opener();
        out.allow(terms.window());
        if (accepted) {
            // If the other application does not wait for the stream any more, it ends at once.
            in.repeat();
        }
    }

    /** A new stream; null if the budget is exhausted. */
    public static @Nullable StreamState begin(StreamTerms terms, BufferBudget budget, long now) {
        return budget.take(FIRST_WINDOW + Outflow.FIRST_ROOM) ? new StreamState(terms, budget, now) : null;
    }

    /** The peer has accepted the stream, with that receive window. */
    public void allow(int window) {
        accepted = true;
        out.allow(window);
    }

    /** Copies bytes that are to be written. Any thread. */
    public List<Chunk> chunks(ByteBuffer content) {
        return Chunk.of(content, budget.blocks());
    }

    /**
     * Takes bytes to send.
     *
     * @throws IllegalStateException after {@link #finish}
     */
    public void write(List<Chunk> chunks, long now) {
        if (end == null) {
            out.write(chunks);
            active = now;
        }
    }

    /** Nothing more will be written. */
    public void finish() {
        if (end == null) {
            out.finish();
        }
    }

    /** Whether more may be written. */
    public boolean hasRoom() {
        return out.hasRoom();
    }

    /** Whether {@link #read} has something. */
    public boolean isReadable() {
        return in.isReadable();
    }

    /** What the application reads next; nothing at the end of the stream. */
    public List<ByteBuffer> read(long now) {
        active = now;
        return in.take();
    }

    /** The application has copied what was in a buffer from {@link #read}. At most once for each; any thread. */
    public void giveBack(ByteBuffer buffer) {
        budget.blocks().giveBack(buffer);
    }

    /**
     * The application neither reads nor writes any more. If it has finished, what it wrote still arrives. If not, something may
     * be missing, and the other application must not take what it got for the whole.
     */
    public void close() {
        if (in.isRead() && out.written() == 0) {
            // It only wanted to read.
            finish();
        }
        if (out.isFinished()) {
            closed = true;
            settle();
        } else {
            fail(StreamFailure.RESET, 0);
        }
    }

    /** Ends the stream early. Does nothing if it has ended. */
    public void fail(StreamFailure failure, int code) {
        if (end == null && !isComplete()) {
            end(new StreamEnd(failure, code, false));
        }
    }

    private void end(StreamEnd early) {
        end = early;
        endTold = early.byPeer();
        out.clear();
        in.clear();
    }

    /** How it ended, if that was early; null otherwise. */
    public @Nullable StreamEnd end() {
        return end;
    }

    /**
     * Handles a frame of the peer.
     *
     * @throws MalformedInputException if no correct node sends it
     */
    public void received(StreamFrame frame, long now) {
        if (end != null) {
            return;
        }
        heard = true;
        if (frame instanceof StreamFrame.Data data) {
            in.receive(data, now);
            active = now;
        } else if (frame instanceof StreamFrame.Window window) {
            if (out.confirm(window)) {
                active = now;
            }
        } else if (frame instanceof StreamFrame.Reset reset) {
            if (!isComplete()) {
                end(new StreamEnd(reset.reason(), reset.code(), true));
            }
        } else {
            throw new UnhandledCaseException(frame);
        }
        settle();
    }

    /**
     * An application that has closed the stream reads nothing. Takes the end of the stream for it, and resets the stream if bytes are
     * left when the other application has read everything.
     */
    private void settle() {
        if (!closed || end != null || in.isRead()) {
            return;
        }
        if (!in.hasBytes()) {
            if (in.isReadable()) {
                // Only the end is left. The other end may wait for this in turn, so this does not wait for it.
                in.take();
            }
        } else if (out.isRead()) {
            fail(StreamFailure.RESET, 0);
        }
    }

    /** There is a new link: once the peer has sent its position, the missing bytes are retransmitted. */
    public void relinked() {
        heard = false;
        out.repeat();
        in.repeat();
    }

    /** To be called about once a second. */
    public void tick(long now) {
        if (end != null || isComplete()) {
            return;
        }
        if (TimeUnit.MICROSECONDS.toMillis(now - active) >= terms.idleMillis()) {
            fail(StreamFailure.IDLE, 0);
        } else if (TimeUnit.MICROSECONDS.toMillis(now - begunAt) >= terms.lifeMillis()) {
            fail(StreamFailure.EXPIRED, 0);
        } else if (closed && in.hasBytes() && now - active >= UNREAD) {
            // The peer may be blocked in a write, or have closed the stream too.
            fail(StreamFailure.RESET, 0);
        } else if (now - spoke >= KEEP_ALIVE) {
            in.repeat();
        } else {
            in.remind();
        }
    }

    /** The next window update or reset, which is sent however much data is queued; null if there is none. */
    public @Nullable ByteBuffer notice(long now) {
        StreamKey key = terms.key();
        if (end != null) {
            if (endTold) {
                return null;
            }
            endTold = true;
            return StreamFrameCodec.encode(new StreamFrame.Reset(key.id(), key.opener(), end.failure(), end.code()));
        }
        if (!accepted || !in.mustTell()) {
            // Before it has accepted the stream, the peer may not know it.
            return null;
        }
        spoke = now;
        return StreamFrameCodec.encode(in.tell(key.id(), key.opener(), now));
    }

    /** The next bytes to send, as a frame that must be copied before the next call; null if nothing may be sent. */
    public @Nullable ByteBuffer next() {
        StreamKey key = terms.key();
        return heard ? out.next(key.id(), key.opener()) : null;
    }

    /** Whether sent bytes are unacknowledged. */
    public boolean isUnconfirmed() {
        return out.isUnconfirmed();
    }

    /** Whether the other application has read everything. */
    public boolean isRead() {
        return out.isRead();
    }

    /** Whether both applications have read everything. */
    public boolean isComplete() {
        return out.isRead() && in.isRead();
    }

    /** Releases its memory. What has arrived can still be acknowledged again. */
    public void release() {
        out.clear();
        in.clear();
    }

    /** How many bytes the application has written. Any thread. */
    public long written() {
        return out.written();
    }

    /** How many of them the other application has read. Any thread. */
    public long confirmed() {
        return out.read();
    }

    /** How many bytes have arrived. Any thread. */
    public long arrived() {
        return in.bytes();
    }
}
