package io.barrel.p2p.internal.runtime.metrics;

import io.barrel.p2p.stream.StreamFailure;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The counts of the application's streams; kept over restarts of the node. Any thread may call it; the counters are
 * atomic.
 */
public final class StreamStatistics {

    private final AtomicInteger open = new AtomicInteger();
    private final LongAdder complete = new LongAdder();
    private final Map<StreamFailure, LongAdder> failed = NodeStatistics.each(StreamFailure.class, LongAdder::new);
    private final LongAdder sent = new LongAdder();
    private final LongAdder received = new LongAdder();

    /** A stream has begun. */
    public void onOpened() {
        open.incrementAndGet();
    }

    /**
     * A stream is over.
     *
     * @param failure why it ended early; null if it did not
     */
    public void onClosed(@Nullable StreamFailure failure) {
        open.decrementAndGet();
        LongAdder count = failure == null ? complete : NodeStatistics.of(failed, failure);
        count.increment();
    }

    /** Bytes of streams were sent. */
    public void sent(int bytes) {
        sent.add(bytes);
    }

    /** Bytes of streams have arrived. */
    public void received(int bytes) {
        received.add(bytes);
    }

    /** How many streams are open. */
    public int open() {
        return open.get();
    }

    void bindTo(MeterRegistry registry) {
        Gauge.builder("barrel.p2p.stream.open", open, AtomicInteger::get)
                .description("Open streams")
                .register(registry);
        String ended = "Ended streams, by outcome";
        P2pMetrics.counter(registry, "stream.ended", complete, ended, "outcome", "ok");
        failed.forEach((failure, count) -> {
            if (failure.endsStreams()) {
                P2pMetrics.counter(registry, "stream.ended", count, ended, "outcome", failure.word());
            }
        });
        String bytes = "Stream bytes, including retransmissions";
        P2pMetrics.counter(registry, "stream.bytes", sent, bytes, "direction", "sent");
        P2pMetrics.counter(registry, "stream.bytes", received, bytes, "direction", "received");
    }
}
