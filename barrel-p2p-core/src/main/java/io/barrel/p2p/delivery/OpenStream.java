package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.memory.Budget;
import io.barrel.p2p.stream.Chunk;
import io.barrel.p2p.stream.StreamEnd;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.stream.StreamLine;
import io.barrel.p2p.stream.StreamState;
import io.barrel.p2p.stream.StreamTerms;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An open stream, and the calls of the application that wait for it. On the loop, except for the methods of {@link StreamLine}. */
final class OpenStream implements StreamLine {

    /** How many calls may wait. */
    private static final int MOST_CALLS = 1_024;

    /** How many bytes the application may write without waiting. */
    private static final int MOST_BYTES = 4 << 20;

    /**
     * The backlog of an application that writes at full speed. Always available: the stream reserved it when it was
     * opened.
     */
    private static final int FEW_BYTES = 2 * StreamState.FIRST_WINDOW;

    private static final String CALLS = "calls of a stream";

    private final StreamTerms terms;
    private final Instant since;
    private final StreamState state;
    private final StreamParty party;
    private final Requests requests;
    private final Budget own = Limit.bytes(CALLS, MOST_BYTES);
    private final Limit limit = new Limit(CALLS, MOST_CALLS, own);

    /** For calls beyond {@link #FEW_BYTES}. */
    private final Limit beyond;

    private final Deque<Request<Void>> writing = new ArrayDeque<>();
    private final Deque<Request<List<ByteBuffer>>> reading = new ArrayDeque<>();
    private final Deque<Request<Void>> finishing = new ArrayDeque<>();

    /** Whether {@link #pass} will run soon. */
    private boolean passing;

    /** Whether it is queued for sending on its lane. */
    boolean queued;

    /** When it was complete at both ends. */
    long completedAt;

    /**
     * A stream that has begun.
     *
     * @param written for what the application writes to all streams without waiting
     * @param memory for what this node sends, which includes that
     */
    OpenStream(
            StreamTerms terms,
            Instant since,
            StreamState state,
            StreamParty party,
            Requests requests,
            Budget written,
            Budget memory) {
        this.terms = terms;
        this.since = since;
        this.state = state;
        this.party = party;
        this.requests = requests;
        this.beyond = new Limit(CALLS, MOST_CALLS, Limit.bytes(CALLS, MOST_BYTES), written, memory);
    }

    StreamState state() {
        return state;
    }

    StreamTerms terms() {
        return terms;
    }

    Instant since() {
        return since;
    }

    @Override
    public void allow(int window) {
        change(() -> state.allow(window));
    }

    @Override
    public CompletableFuture<Void> write(ByteBuffer content) {
        List<Chunk> chunks = state.chunks(content);
        return call(content.remaining(), writing, () -> state.write(chunks, party.now()));
    }

    @Override
    public CompletableFuture<List<ByteBuffer>> read() {
        return call(0, reading, () -> {});
    }

    @Override
    public void giveBack(ByteBuffer buffer) {
        state.giveBack(buffer);
    }

    @Override
    public CompletableFuture<Void> finish() {
        return call(0, finishing, state::finish);
    }

    private <T> CompletableFuture<T> call(int size, Deque<Request<T>> waiting, Runnable begin) {
        return requests.submit(own.used() + size <= FEW_BYTES ? limit : beyond, size, new Call<>(size, waiting, begin));
    }

    /** A call of the application, which waits among those of its kind. */
    private final class Call<T> implements Request.Task<T> {

        private final int size;
        private final Deque<Request<T>> waiting;
        private final Runnable begin;

        Call(int size, Deque<Request<T>> waiting, Runnable begin) {
            this.size = size;
            this.waiting = waiting;
            this.begin = begin;
        }

        @Override
        public void begin(Request<T> request) {
            begin.run();
            waiting.add(request);
            party.changed(OpenStream.this);
        }

        /** What was written stays in the stream, and takes memory. */
        @Override
        public boolean endsWhenCancelled() {
            return size == 0;
        }

        @Override
        public void cancelled() {
            waiting.removeIf(Request::isEnded);
        }

        @Override
        public Exception refused(String full) {
            // What is missing now must not go unnoticed.
            fail(StreamFailure.OVERLOADED);
            return failure(new StreamEnd(StreamFailure.OVERLOADED, 0, false));
        }

        @Override
        public Exception stopped() {
            return failure(new StreamEnd(StreamFailure.STOPPED, 0, false));
        }
    }

    private StreamException failure(StreamEnd end) {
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
            party.changed(this);
        });
    }

    /** Completes the calls whose condition is met. */
    void settle() {
        StreamEnd end = state.end();
        if (end != null) {
            failAll(writing, end);
            failAll(reading, end);
            failAll(finishing, end);
            return;
        }
        while (!writing.isEmpty() && state.hasRoom()) {
            writing.remove().complete(null);
        }
        if (!reading.isEmpty() && state.isReadable() && !passing) {
            passing = true;
            requests.post(this::pass);
        }
        while (!finishing.isEmpty() && state.isRead()) {
            finishing.remove().complete(null);
        }
    }

    /** Completes pending reads. In a separate task, so that frames that arrive together wake the application once. */
    private void pass() {
        passing = false;
        while (state.end() == null && !reading.isEmpty() && state.isReadable()) {
            Request<List<ByteBuffer>> reader = reading.remove();
            if (!reader.isEnded()) {
                reader.complete(state.read(party.now()));
            }
        }
        party.changed(this);
    }

    private <T> void failAll(Deque<Request<T>> calls, StreamEnd end) {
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
}
