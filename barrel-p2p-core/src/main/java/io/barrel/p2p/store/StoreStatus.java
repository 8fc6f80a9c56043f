package io.barrel.p2p.store;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.base.problem.Measurements;
import io.barrel.p2p.store.StoreException.Reason;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Whether a node can write jobs, reminders and maps to its disk, and how much it has there. The same instance across
 * restarts. Thread-safe, and reading it never blocks. The node updates each value separately, so two of them may stem
 * from different writes.
 */
public final class StoreStatus {

    private static final String PREFIX = "barrel.p2p.store.";

    private final Map<Reason, LongAdder> failures = new EnumMap<>(Reason.class);
    private final List<Timer> writes = new CopyOnWriteArrayList<>();
    private final Measurements durations = new Measurements(PREFIX + "write");
    private volatile @Nullable StoreException problem;
    private volatile @Nullable Path damaged;
    private volatile long entries;
    private volatile long bytes;

    /** Creates the status of a node that has written nothing yet. */
    public StoreStatus() {
        for (Reason reason : Reason.values()) {
            failures.put(reason, new LongAdder());
        }
    }

    /** Why the last attempt to write failed, or that it hangs; empty if it succeeded, or if there was none. */
    public Optional<StoreException> problem() {
        return Optional.ofNullable(problem);
    }

    /** The new name of the file if it was found damaged at the last start; empty if it was not. */
    public Optional<Path> damaged() {
        return Optional.ofNullable(damaged);
    }

    /** How many entries are on disk. */
    public long entries() {
        return entries;
    }

    /** How many bytes they take. */
    public long bytes() {
        return bytes;
    }

    /**
     * The node has read its file.
     *
     * @hidden
     */
    @InternalApi
    public void loaded(@Nullable Path damagedFile, long entriesNow, long bytesNow) {
        problem = null;
        damaged = damagedFile;
        entries = entriesNow;
        bytes = bytesNow;
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public void onWritten(long tookMillis, long entriesNow, long bytesNow) {
        problem = null;
        entries = entriesNow;
        bytes = bytesNow;
        writes.forEach(timer -> durations.record(() -> timer.record(Duration.ofMillis(tookMillis))));
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public void onFailure(StoreException failure) {
        problem = failure;
        count(failure.reason()).increment();
    }

    private LongAdder count(Reason reason) {
        return failures.getOrDefault(reason, new LongAdder());
    }

    /** Binds its meters. */
    public void bindTo(MeterRegistry registry) {
        Gauge.builder(PREFIX + "entries", this, StoreStatus::entries)
                .description("Entries on disk")
                .register(registry);
        Gauge.builder(PREFIX + "size", this, StoreStatus::bytes)
                .description("Size of the entries on disk")
                .baseUnit("bytes")
                .register(registry);
        writes.add(Timer.builder(durations.name())
                .description("Time until a batch of changes is durable")
                .register(registry));
        for (Reason reason : Reason.values()) {
            FunctionCounter.builder(PREFIX + "failures", count(reason), LongAdder::sum)
                    .description("Failed and refused writes to disk")
                    .tag("reason", reason.word())
                    .register(registry);
        }
    }
}
