package io.barrel.p2p.internal.runtime.metrics;

import io.barrel.p2p.stream.StreamFailure;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The counts of the application's streams; kept over restarts of the node. Any thread. */
public final class StreamStatistics {

    private static final String PREFIX = "barrel.p2p.stream.";

    private final AtomicInteger open = new AtomicInteger();
    private final LongAdder complete = new LongAdder();
    private final Map<StreamFailure, LongAdder> failed;
    private final LongAdder sent = new LongAdder();
    private final LongAdder received = new LongAdder();

    StreamStatistics() {
        Map<StreamFailure, LongAdder> counts = new EnumMap<>(StreamFailure.class);
        for (StreamFailure failure : StreamFailure.values()) {
            if (failure.endsStreams()) {
                counts.put(failure, new LongAdder());
            }
        }
        failed = Collections.unmodifiableMap(counts);
    }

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
        LongAdder count = failure == null ? complete : failed.get(failure);
        if (count != null) {
            count.increment();
        }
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
        Gauge.builder(PREFIX + "open", open, AtomicInteger::get)
                .description("Open streams")
                .register(registry);
        counter(registry, "ended", complete, "Ended streams, by outcome", "outcome", "ok");
        failed.forEach((failure, count) ->
                counter(registry, "ended", count, "Ended streams, by outcome", "outcome", failure.word()));
        counter(registry, "bytes", sent, "Stream bytes, including retransmissions", "direction", "sent");
        counter(registry, "bytes", received, "Stream bytes, including retransmissions", "direction", "received");
    }

    private static void counter(
            MeterRegistry registry, String name, LongAdder count, String description, String... tags) {
        FunctionCounter.builder(PREFIX + name, count, LongAdder::doubleValue)
                .description(description)
                .tags(tags)
                .register(registry);
    }
}
