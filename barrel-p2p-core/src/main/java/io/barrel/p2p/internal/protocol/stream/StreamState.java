package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one end of a stream (docs/contributing/protocol.md, Streams): its send and receive buffers and
 * timeouts. It does no I/O and has no thread or clock: the time is passed in, in microseconds. After each call,
 * {@link #nextControlFrame} and {@link #nextDataFrame} return the frames to send. Not thread-safe unless stated.
 */
public final class StreamState {

    /** The window of a new stream, which both nodes advertise when it is opened. */
    public static final int INITIAL_WINDOW = StreamReceiveBuffer.INITIAL_WINDOW;

    /**
     * The max time between two window updates, in microseconds. This keeps the link alive, and ends a stream that the
     * peer no longer knows.
     */
    static final long KEEP_ALIVE_MICROS = 10_000_000;

    /** How long the peer may read nothing, in microseconds, if this end closed the stream and left bytes unread. */
    static final long LINGER_MICROS = 30_000_000;

    private final StreamParameters parameters;
    private final BufferBudget budget;
    private final StreamSendBuffer out;
    private final StreamReceiveBuffer in;
    private final long startedAt;
    private long lastActiveAt;
    private long lastAckAt;
    private boolean accepted;
    private boolean closed;
    private @Nullable StreamAbort end;
    private boolean resetSent;

    /** Whether the peer has sent its position over this link. */
    private boolean peerPositionKnown = true;

    private StreamState(StreamParameters parameters, BufferBudget budget, long now) {
        this.parameters = parameters;
        this.budget = budget;
        this.out = new StreamSendBuffer(budget);
        this.in = new StreamReceiveBuffer(budget);
        this.startedAt = now;
        this.lastActiveAt = now;
        this.lastAckAt = now;
        this.accepted = !parameters.key().opener();
        out.raiseLimit(parameters.window());
        if (accepted) {
            // If the other application does not wait for the stream any more, it ends at once.
            in.forceAck();
        }
    }

    /** A new stream; null if the budget is exhausted. */
    public static @Nullable StreamState begin(StreamParameters parameters, BufferBudget budget, long now) {
        return budget.tryReserve(INITIAL_WINDOW + StreamSendBuffer.INITIAL_CAPACITY)
                ? new StreamState(parameters, budget, now)
                : null;
    }

    /** The peer has accepted the stream, with that receive window. */
    public void onAccepted(int window) {
        accepted = true;
        out.raiseLimit(window);
    }

    /** Copies bytes that are to be written. Any thread. */
    public List<StreamChunk> chunks(ByteBuffer content) {
        return StreamChunk.of(content, budget.blocks());
    }

    /**
     * Takes bytes to send.
     *
     * @throws IllegalStateException after {@link #finish}
     */
    public void write(List<StreamChunk> chunks, long now) {
        if (end == null) {
            out.write(chunks);
            lastActiveAt = now;
        }
    }

    /** Nothing more will be written. */
    public void finish() {
        if (end == null) {
            out.finish();
        }
    }

    /** Whether more may be written. */
    public boolean isWritable() {
        return out.isWritable();
    }

    /** Whether {@link #read} has something. */
    public boolean isReadable() {
        return in.isReadable();
    }

    /** What the application reads next; nothing at the end of the stream. */
    public List<ByteBuffer> read(long now) {
        lastActiveAt = now;
        return in.take();
    }

    /** The application has copied what was in a buffer from {@link #read}. At most once for each; any thread. */
    public void releaseBuffer(ByteBuffer buffer) {
        budget.blocks().release(buffer);
    }

    /**
     * The application neither reads nor writes any more. If it has finished, what it wrote still arrives. If not,
     * something may be missing, and the other application must not take what it got for the whole.
     */
    public void close() {
        if (in.isRead() && out.written() == 0) {
            // The application only wanted to read.
            finish();
        }
        if (out.isFinished()) {
            closed = true;
            drainAfterClose();
        } else {
            fail(StreamFailure.RESET, 0);
        }
    }

    /** Ends the stream early. Does nothing if it has ended. */
    public void fail(StreamFailure failure, int code) {
        if (end == null && !isComplete()) {
            end(new StreamAbort(failure, code, false));
        }
    }

    private void end(StreamAbort early) {
        end = early;
        resetSent = early.byPeer();
        out.clear();
        in.clear();
    }

    /** How it ended, if that was early; null otherwise. */
    public @Nullable StreamAbort end() {
        return end;
    }

    /**
     * Handles a frame of the peer.
     *
     * @throws MalformedInputException if no correct node sends it
     */
    public void onFrame(StreamFrame frame, long now) {
        if (end != null) {
            return;
        }
        peerPositionKnown = true;
        if (frame instanceof StreamFrame.Data data) {
            in.receive(data, now);
            lastActiveAt = now;
        } else if (frame instanceof StreamFrame.Window window) {
            if (out.onWindowUpdate(window)) {
                lastActiveAt = now;
            }
        } else if (frame instanceof StreamFrame.Reset reset) {
            if (!isComplete()) {
                end(new StreamAbort(reset.reason(), reset.code(), true));
            }
        } else {
            throw new UnhandledCaseException(frame);
        }
        drainAfterClose();
    }

    /**
     * An application that has closed the stream reads nothing. Takes the end of the stream for it, and resets the
     * stream if bytes are left when the other application has read everything.
     */
    private void drainAfterClose() {
        if (!closed || end != null || in.isRead()) {
            return;
        }
        if (!in.hasBytes()) {
            if (in.isReadable()) {
                // Only the end of the stream is left. It is taken without waiting for the peer to read everything,
                // because the peer may be waiting for this side in turn.
                in.take();
            }
        } else if (out.isRead()) {
            fail(StreamFailure.RESET, 0);
        }
    }

    /** There is a new link: once the peer has sent its position, the missing bytes are retransmitted. */
    public void onRelinked() {
        peerPositionKnown = false;
        out.scheduleRetransmit();
        in.forceAck();
    }

    /** To be called about once a second. */
    public void tick(long now) {
        if (end != null || isComplete()) {
            return;
        }
        if (TimeUnit.MICROSECONDS.toMillis(now - lastActiveAt) >= parameters.idleMillis()) {
            fail(StreamFailure.IDLE, 0);
        } else if (TimeUnit.MICROSECONDS.toMillis(now - startedAt) >= parameters.lifetimeMillis()) {
            fail(StreamFailure.EXPIRED, 0);
        } else if (closed && in.hasBytes() && now - lastActiveAt >= LINGER_MICROS) {
            // The peer may be blocked in a write, or have closed the stream too.
            fail(StreamFailure.RESET, 0);
        } else if (now - lastAckAt >= KEEP_ALIVE_MICROS) {
            in.forceAck();
        } else {
            in.ackIfChanged();
        }
    }

    /** The next window update or reset, which is sent however much data is queued; null if there is none. */
    public @Nullable ByteBuffer nextControlFrame(long now) {
        StreamKey key = parameters.key();
        if (end != null) {
            if (resetSent) {
                return null;
            }
            resetSent = true;
            return StreamFrameCodec.encode(new StreamFrame.Reset(key.id(), key.opener(), end.failure(), end.code()));
        }
        if (!accepted || !in.isAckDue()) {
            // Until the peer has accepted the stream, it may not know the stream.
            return null;
        }
        lastAckAt = now;
        return StreamFrameCodec.encode(in.windowUpdate(key.id(), key.opener(), now));
    }

    /** The next bytes to send, as a frame that must be copied before the next call; null if nothing may be sent. */
    public @Nullable ByteBuffer nextDataFrame() {
        StreamKey key = parameters.key();
        return peerPositionKnown ? out.next(key.id(), key.opener()) : null;
    }

    /** Whether sent bytes are unacknowledged. */
    public boolean hasUnacked() {
        return out.hasUnacked();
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

    /** How many bytes wait for {@link #read}; none after an early end. Any thread. */
    public int unread() {
        return in.unread();
    }
}
