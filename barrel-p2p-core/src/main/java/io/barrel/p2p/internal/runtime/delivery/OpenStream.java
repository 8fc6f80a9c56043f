package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.protocol.stream.StreamAbort;
import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import io.barrel.p2p.internal.protocol.stream.StreamChunk;
import io.barrel.p2p.internal.protocol.stream.StreamKey;
import io.barrel.p2p.internal.protocol.stream.StreamParameters;
import io.barrel.p2p.internal.protocol.stream.StreamState;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An open stream, and the application's pending calls. On the loop, except for {@link StreamChannel}. */
final class OpenStream implements StreamChannel {

    /** How many calls may wait. */
    private static final int MAX_CALLS = 1_024;

    /** How many bytes the application may write without waiting. */
    private static final int MAX_BYTES = 4 << 20;

    /**
     * The backlog of an application that writes at full speed. Always available: the stream reserved it when it was
     * opened.
     */
    private static final int RESERVED_BYTES = 2 * StreamState.INITIAL_WINDOW;

    private static final String CALLS = "calls of a stream";

    private final StreamParameters terms;
    private final Instant since;
    private final StreamState state;
    private final PeerStreams peerStreams;
    private final LoopCallQueue requests;
    private final MemoryBudget reserved = InFlightLimit.bytes(CALLS, MAX_BYTES);
    private final InFlightLimit limit = new InFlightLimit(CALLS, MAX_CALLS, reserved);

    /** For calls beyond {@link #RESERVED_BYTES}. */
    private final InFlightLimit overflowLimit;

    private final Deque<LoopCall<Void>> writing = new ArrayDeque<>();
    private final Deque<LoopCall<List<ByteBuffer>>> reading = new ArrayDeque<>();
    private final Deque<LoopCall<Void>> finishing = new ArrayDeque<>();

    /** Whether {@link #completeReads} will run soon. */
    private boolean readScheduled;

    /** Whether it is queued for sending on its lane. */
    boolean queued;

    /** When the stream was complete at both ends. */
    long completedAt;

    /**
     * A stream that has begun.
     *
     * @param written the budget for what the application writes to all streams without waiting
     * @param memory the budget for all that this node sends, which includes {@code written}
     */
    OpenStream(
            StreamParameters terms,
            Instant since,
            StreamState state,
            PeerStreams peerStreams,
            LoopCallQueue requests,
            MemoryBudget written,
            MemoryBudget memory) {
        this.terms = terms;
        this.since = since;
        this.state = state;
        this.peerStreams = peerStreams;
        this.requests = requests;
        this.overflowLimit =
                new InFlightLimit(CALLS, MAX_CALLS, InFlightLimit.bytes(CALLS, MAX_BYTES), written, memory);
    }

    StreamState state() {
        return state;
    }

    StreamParameters terms() {
        return terms;
    }

    /** What it has done so far. */
    StreamSnapshot snapshot() {
        StreamKey key = terms.key();
        return new StreamSnapshot(key.peer(), terms.tag(), key.opener(), since, written(), confirmed(), arrived());
    }

    @Override
    public void onAccepted(int window) {
        change(() -> state.onAccepted(window));
    }

    @Override
    public CompletableFuture<Void> write(ByteBuffer content) {
        return write(content, false);
    }

    @Override
    public CompletableFuture<Void> writeDirect(ByteBuffer content) {
        return write(content, true);
    }

    private CompletableFuture<Void> write(ByteBuffer content, boolean direct) {
        List<StreamChunk> chunks = state.chunks(content);
        return call(content.remaining(), direct, writing, () -> state.write(chunks, peerStreams.now()));
    }

    @Override
    public CompletableFuture<List<ByteBuffer>> read() {
        return call(0, false, reading, () -> {});
    }

    @Override
    public CompletableFuture<List<ByteBuffer>> readDirect() {
        return call(0, true, reading, () -> {});
    }

    @Override
    public void release(ByteBuffer buffer) {
        state.releaseBuffer(buffer);
    }

    @Override
    public CompletableFuture<Void> finish() {
        return call(0, false, finishing, state::finish);
    }

    private <T> CompletableFuture<T> call(int size, boolean direct, Deque<LoopCall<T>> waiting, Runnable begin) {
        return requests.submit(
                reserved.used() + size <= RESERVED_BYTES ? limit : overflowLimit,
                size,
                new StreamCall<>(size, direct, waiting, begin));
    }

    /** A call of the application, which waits among those of its kind. */
    private final class StreamCall<T> implements LoopCall.Task<T> {

        private final int size;
        private final boolean direct;
        private final Deque<LoopCall<T>> waiting;
        private final Runnable begin;

        StreamCall(int size, boolean direct, Deque<LoopCall<T>> waiting, Runnable begin) {
            this.size = size;
            this.direct = direct;
            this.waiting = waiting;
            this.begin = begin;
        }

        @Override
        public void begin(LoopCall<T> request) {
            begin.run();
            waiting.add(request);
            peerStreams.onChanged(OpenStream.this);
        }

        @Override
        public boolean isDirect() {
            return direct;
        }

        /** A write cannot be cancelled: its bytes stay in the stream, and take memory. */
        @Override
        public boolean isCancellable() {
            return size == 0;
        }

        @Override
        public void onCancelled() {
            waiting.removeIf(LoopCall::isDone);
        }

        @Override
        public Exception rejectedException(String full) {
            // The whole stream fails, so that the loss of the rejected call does not go unnoticed.
            fail(StreamFailure.OVERLOADED);
            return failure(new StreamAbort(StreamFailure.OVERLOADED, 0, false));
        }

        @Override
        public Exception stoppedException() {
            return failure(new StreamAbort(StreamFailure.STOPPED, 0, false));
        }
    }

    private StreamException failure(StreamAbort end) {
        return end.exception(terms.key().peer(), terms.tag(), state.confirmed());
    }

    @Override
    public void reset(int code) {
        change(() -> state.fail(StreamFailure.RESET, code));
    }

    @Override
    public void close() {
        change(state::close);
    }

    private void fail(StreamFailure failure) {
        change(() -> state.fail(failure, 0));
    }

    private void change(Runnable change) {
        requests.post(() -> {
            change.run();
            peerStreams.onChanged(this);
        });
    }

    /** Completes the calls whose condition is met. */
    void completeCalls() {
        StreamAbort end = state.end();
        if (end != null) {
            failAll(writing, end);
            failAll(reading, end);
            failAll(finishing, end);
            return;
        }
        while (!writing.isEmpty() && state.isWritable()) {
            writing.remove().complete(null);
        }
        if (!reading.isEmpty() && state.isReadable() && !readScheduled) {
            readScheduled = true;
            requests.post(this::completeReads);
        }
        while (!finishing.isEmpty() && state.isRead()) {
            finishing.remove().complete(null);
        }
    }

    /** Completes pending reads. In a separate task, so that frames that arrive together wake the application once. */
    private void completeReads() {
        readScheduled = false;
        while (state.end() == null && !reading.isEmpty() && state.isReadable()) {
            LoopCall<List<ByteBuffer>> reader = reading.remove();
            if (!reader.isDone()) {
                reader.complete(state.read(peerStreams.now()));
            }
        }
        peerStreams.onChanged(this);
    }

    private <T> void failAll(Deque<LoopCall<T>> calls, StreamAbort end) {
        while (!calls.isEmpty()) {
            calls.remove().fail(failure(end));
        }
    }

    @Override
    public long written() {
        return state.written();
    }

    @Override
    public long confirmed() {
        return state.confirmed();
    }

    @Override
    public long arrived() {
        return state.arrived();
    }

    @Override
    public int unread() {
        return state.unread();
    }
}
