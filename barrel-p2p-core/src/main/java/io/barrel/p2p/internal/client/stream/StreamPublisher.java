package io.barrel.p2p.internal.client.stream;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import io.barrel.p2p.stream.PeerStream;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes what arrives on a stream to one subscriber.
 *
 * <p>Any thread may call it. An atomic counter admits one signalling thread at a time, which owns the buffers.
 */
final class StreamPublisher implements Flow.Publisher<ByteBuffer> {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.stream.StreamPublisher");

    private final StreamChannel channel;
    private final Object stream;
    private final AtomicBoolean subscribed = new AtomicBoolean();

    /** The stream only names the subscriber in the log. */
    StreamPublisher(StreamChannel channel, Object stream) {
        this.channel = channel;
        this.stream = stream;
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
        Objects.requireNonNull(subscriber, "subscriber");
        ReadSubscription reading = new ReadSubscription(subscriber);
        if (subscribed.compareAndSet(false, true)) {
            subscriber.onSubscribe(reading);
            reading.begin();
        } else {
            reading.cancel();
            subscriber.onSubscribe(reading);
            subscriber.onError(new IllegalStateException("a stream can be read by one subscriber only"));
        }
    }

    /** The result of a read. */
    private record Outcome(
            @Nullable List<ByteBuffer> taken, @Nullable Throwable failure) {}

    /** Signals serially, on the thread that has something to signal or was there first. */
    private final class ReadSubscription implements Flow.Subscription {

        private final Flow.Subscriber<? super ByteBuffer> subscriber;
        /** What is to be signalled waits until the subscriber has its subscription. */
        private final AtomicInteger wip = new AtomicInteger(1);

        private final AtomicLong demand = new AtomicLong();
        private volatile boolean terminated;
        private volatile boolean invalid;
        private volatile @Nullable Outcome outcome;

        // Used only by the thread that is signalling.
        private final Deque<ByteBuffer> taken = new ArrayDeque<>();
        private boolean reading;
        private boolean ended;

        ReadSubscription(Flow.Subscriber<? super ByteBuffer> subscriber) {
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
            terminated = true;
        }

        void proceed() {
            if (wip.getAndIncrement() == 0) {
                begin();
            }
        }

        void begin() {
            int seen = 1;
            while (seen > 0) {
                signal();
                seen = wip.addAndGet(-seen);
            }
        }

        private void signal() {
            if (invalid && !terminated) {
                fail(new IllegalArgumentException("a subscriber must request at least one buffer"));
            }
            while (!terminated) {
                Outcome result = outcome;
                if (result != null) {
                    outcome = null;
                    reading = false;
                    take(result);
                } else if (!taken.isEmpty()) {
                    if (demand.get() == 0) {
                        return;
                    }
                    demand.decrementAndGet();
                    next(taken.remove().slice().asReadOnlyBuffer());
                } else if (ended) {
                    terminated = true;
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
            boolean returned = false;
            try {
                subscriber.onNext(content);
                returned = true;
            } finally {
                if (!returned) {
                    terminated = true;
                    channel.reset(PeerStream.FAILED);
                }
            }
        }

        private void take(Outcome result) {
            if (result.failure() != null) {
                fail(Futures.cause(result.failure()));
            } else if (result.taken() != null) {
                taken.addAll(result.taken());
                ended = result.taken().isEmpty();
            }
        }

        private void fail(Throwable failure) {
            terminated = true;
            subscriber.onError(failure);
        }

        @SuppressWarnings("FutureReturnValueIgnored") // its stage passes the failure on
        private void read() {
            reading = true;
            channel.read().whenComplete((next, failure) -> {
                outcome = new Outcome(next, failure);
                ApplicationCode.run(
                        this::proceed,
                        thrown -> log.atWarn().setCause(thrown).log("The subscriber of the {} failed", stream));
            });
        }
    }
}
