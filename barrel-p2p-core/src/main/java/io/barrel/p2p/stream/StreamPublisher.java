package io.barrel.p2p.stream;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Passes what arrives on a stream to one subscriber. Any thread. */
final class StreamPublisher implements Flow.Publisher<ByteBuffer> {

    private final StreamLine line;
    private final AtomicBoolean subscribed = new AtomicBoolean();

    StreamPublisher(StreamLine line) {
        this.line = line;
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
        Objects.requireNonNull(subscriber, "subscriber");
        Reading reading = new Reading(subscriber);
        if (subscribed.compareAndSet(false, true)) {
            subscriber.onSubscribe(reading);
            reading.begin();
        } else {
            reading.cancel();
            subscriber.onSubscribe(reading);
            subscriber.onError(new IllegalStateException("a stream can be read by one subscriber only"));
        }
    }

    /** What came of a read. */
    private record Outcome(
            @Nullable List<ByteBuffer> taken, @Nullable Throwable failure) {}

    /** Signals serially, on the thread that has something to signal or was there first. */
    private final class Reading implements Flow.Subscription {

        private final Flow.Subscriber<? super ByteBuffer> subscriber;
        /** What is to be signalled waits until the subscriber has its subscription. */
        private final AtomicInteger turns = new AtomicInteger(1);

        private final AtomicLong demand = new AtomicLong();
        private volatile boolean over;
        private volatile boolean invalid;
        private volatile @Nullable Outcome outcome;

        // Used only by the thread that is signalling.
        private final Deque<ByteBuffer> taken = new ArrayDeque<>();
        private boolean reading;
        private boolean ended;

        Reading(Flow.Subscriber<? super ByteBuffer> subscriber) {
            this.subscriber = subscriber;
        }

        @Override
        public void request(long count) {
            if (count <= 0) {
                invalid = true;
            } else {
                demand.accumulateAndGet(count, (before, more) -> Math.min(before, Long.MAX_VALUE - more) + more);
            }
            proceed();
        }

        @Override
        public void cancel() {
            over = true;
        }

        void proceed() {
            if (turns.getAndIncrement() == 0) {
                begin();
            }
        }

        void begin() {
            int seen = 1;
            while (seen > 0) {
                signal();
                seen = turns.addAndGet(-seen);
            }
        }

        private void signal() {
            if (invalid && !over) {
                fail(new IllegalArgumentException("a subscriber must request at least one buffer"));
            }
            while (!over) {
                Outcome came = outcome;
                if (came != null) {
                    outcome = null;
                    reading = false;
                    take(came);
                } else if (!taken.isEmpty()) {
                    if (demand.get() == 0) {
                        return;
                    }
                    demand.decrementAndGet();
                    next(taken.remove().slice().asReadOnlyBuffer());
                } else if (ended) {
                    over = true;
                    subscriber.onComplete();
                } else if (reading) {
                    return;
                } else {
                    read();
                }
            }
        }

        /** A subscriber that fails gets nothing more, and the other application must not wait for it. */
        private void next(ByteBuffer content) {
            try {
                subscriber.onNext(content);
            } catch (RuntimeException | Error e) {
                over = true;
                line.reset(PeerStream.FAILED);
                throw e;
            }
        }

        private void take(Outcome came) {
            if (came.failure() != null) {
                fail(Results.cause(came.failure()));
            } else if (came.taken() != null) {
                taken.addAll(came.taken());
                ended = came.taken().isEmpty();
            }
        }

        private void fail(Throwable failure) {
            over = true;
            subscriber.onError(failure);
        }

        @SuppressWarnings("FutureReturnValueIgnored") // its stage passes the failure on
        private void read() {
            reading = true;
            line.read().whenComplete((next, failure) -> {
                outcome = new Outcome(next, failure);
                proceed();
            });
        }
    }
}
