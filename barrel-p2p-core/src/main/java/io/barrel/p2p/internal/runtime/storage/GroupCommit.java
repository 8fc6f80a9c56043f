package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides when changes are written to a disk or a database. Those that a caller waits for are written at once, or after
 * the batch in flight, so many writers share a transaction. Others linger, usually for {@value #LINGER_MILLIS} ms,
 * or until they fill a batch. After a failure, it retries every second. On the loop.
 */
final class GroupCommit<B extends GroupCommit.Batch<B>> {

    static final long LINGER_MILLIS = 20;
    static final long RETRY_MILLIS = 1_000;

    /** If more bytes or callers than this wait, further callers are refused. Fewer bytes on small heaps. */
    static final long MAX_PENDING_BYTES = 64 << 20;

    static final int MAX_CALLERS = 65_536;

    /**
     * A write is acknowledged no sooner than this after it began. Timestamps have milliseconds, so what the caller
     * then does on another node has a later one.
     */
    private static final long COMMIT_WAIT_MICROS = 1_000;

    private final Loop loop;
    private final Supplier<B> batches;
    private final Predicate<B> hasWork;
    private final ToLongFunction<B> lingerMillis;
    private final long batchBytes;
    private final Consumer<B> writer;

    private B pending;
    private @Nullable B inFlight;
    private long begunMicros;
    private Loop.@Nullable Cancellable next;
    private long nextAt;
    private boolean failing;

    /** The changes of one transaction, and the callers that wait for them. */
    abstract static class Batch<B> {

        final List<LoopCall<Void>> callers = new ArrayList<>();

        abstract boolean hasChangeOf(String stateName);

        abstract long bytes();

        /** Adds the changes of a later batch. */
        abstract void addAll(B later);

        final boolean isAwaited() {
            return !callers.isEmpty();
        }

        final void fail(StoreException failure) {
            callers.forEach(caller -> caller.fail(failure));
            callers.clear();
        }
    }

    /**
     * Creates a group commit without changes.
     *
     * @param hasWork whether the pending batch is to be written
     * @param lingerMillis how long a batch collects changes while no caller waits for it
     * @param batchBytes the size at which a batch stops lingering
     * @param writer begins to write a batch, which leads to {@link #onCommitted} or {@link #onFailed}
     */
    GroupCommit(
            Loop loop,
            Supplier<B> batches,
            Predicate<B> hasWork,
            ToLongFunction<B> lingerMillis,
            long batchBytes,
            Consumer<B> writer) {
        this.loop = loop;
        this.batches = batches;
        this.hasWork = hasWork;
        this.lingerMillis = lingerMillis;
        this.batchBytes = batchBytes;
        this.writer = writer;
        this.pending = batches.get();
    }

    /** The batch that takes changes. Call {@link #schedule} after adding one. */
    B pending() {
        return pending;
    }

    @Nullable
    B inFlight() {
        return inFlight;
    }

    boolean isFailing() {
        return failing;
    }

    /** Completes a call when all changes of a state so far are written. With a problem, it fails instead of waiting. */
    void await(String stateName, LoopCall<Void> caller, @Nullable StoreException problem) {
        B batch = pending.hasChangeOf(stateName) ? pending : inFlight;
        if (batch == null || !batch.hasChangeOf(stateName)) {
            caller.complete(null);
        } else if (problem != null) {
            caller.fail(problem);
        } else {
            batch.callers.add(caller);
            schedule();
        }
    }

    void schedule() {
        if (inFlight != null || !hasWork.test(pending)) {
            return;
        }
        if (!failing && (pending.isAwaited() || pending.bytes() >= batchBytes)) {
            write();
            return;
        }
        long delay = failing ? RETRY_MILLIS : lingerMillis.applyAsLong(pending);
        if (next == null || loop.now() + delay < nextAt) {
            cancelTimer();
            nextAt = loop.now() + delay;
            next = loop.schedule(this::write, delay);
        }
    }

    private void cancelTimer() {
        if (next != null) {
            next.cancel();
            next = null;
        }
    }

    private void write() {
        cancelTimer();
        B batch = pending;
        if (hasWork.test(batch)) {
            inFlight = batch;
            pending = batches.get();
            begunMicros = loop.nowMicros();
            writer.accept(batch);
        }
    }

    /**
     * Completes the callers of the batch in flight, which has been written. Before that, {@code report} gets the
     * milliseconds that the write took.
     */
    void onCommitted(B batch, LongConsumer report) {
        long tookMicros = loop.nowMicros() - begunMicros;
        Runnable acknowledge = () -> {
            inFlight = null;
            failing = false;
            report.accept(tookMicros / 1_000);
            batch.callers.forEach(caller -> caller.complete(null));
            schedule();
        };
        if (tookMicros < COMMIT_WAIT_MICROS && batch.isAwaited()) {
            loop.schedule(acknowledge, 1);
        } else {
            acknowledge.run();
        }
    }

    /** Schedules a retry of the batch in flight, which has failed. The batch keeps the callers that it still has. */
    void onFailed(B batch) {
        batch.addAll(pending);
        batch.callers.addAll(pending.callers);
        pending = batch;
        inFlight = null;
        failing = true;
        schedule();
    }

    /** A new batch with all changes that are not known to be written. */
    B unwritten() {
        B all = batches.get();
        if (inFlight != null) {
            all.addAll(inFlight);
        }
        all.addAll(pending);
        return all;
    }
}
