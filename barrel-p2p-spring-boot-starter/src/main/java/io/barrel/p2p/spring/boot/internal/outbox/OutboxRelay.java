package io.barrel.p2p.spring.boot.internal.outbox;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.clock.Backoff;
import io.barrel.p2p.internal.base.concurrent.DelayScheduler;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.client.InternalSubscriber;
import io.barrel.p2p.internal.client.schedule.PreparedReminders;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Applied;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.spring.boot.internal.jdbc.OutboxTable;
import io.barrel.p2p.spring.boot.internal.jdbc.OutboxTable.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;

/**
 * Empties the outbox, on a thread of its own: deletes the rows of this node once their entries are stored, and drains
 * the rows that others have left. Whatever fails, a row stays for the next drain of any node. Committing threads add
 * rows to a concurrent map, and any thread reads the atomic and volatile status. The monitor guards the scheduling of
 * tasks against a stop.
 */
public final class OutboxRelay implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.jdbc.OutboxRelay");

    /** How long rows are collected for one delete. */
    private static final long BATCH_MILLIS = 200;

    private static final long DRAIN_PERIOD_MILLIS = 60_000;

    /** The pause after a drain that has left work. It doubles up to the period. */
    private static final Backoff RETRY = new Backoff(1_000, DRAIN_PERIOD_MILLIS);

    /** How long a stop waits for the store, and then for the delete. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /** Further rows are left to a drain. */
    private static final int MAX_COMMITTED = 100_000;

    private final BarrelP2p node;
    private final RemindersClient client;
    private final PreparedReminders reminders;
    private final OutboxTable table;
    private final int phase;
    private final DelayScheduler thread = new DelayScheduler("barrel-p2p-outbox");

    /** The rows of this node that are to be deleted. */
    private final Map<Row, CompletableFuture<Applied>> committed = new ConcurrentHashMap<>();

    private final AtomicBoolean flushing = new AtomicBoolean();

    /** How many rows are known to wait for a drain. */
    private final AtomicInteger left = new AtomicInteger();

    private final AtomicLong recovered = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile OutboxStatus.@Nullable Failure lastFailure;
    private volatile boolean failing;
    private volatile int skipped;
    private volatile String skippedExample = "";
    private volatile long retryMillis = RETRY.firstMillis();
    private volatile boolean running;
    private List<Subscription> subscriptions = List.of();
    private @Nullable Future<?> nextDrain;
    private long nextDrainNanos;

    /**
     * Creates a relay before the node starts, which then fires no reminder until this has started.
     *
     * @param phase the next after that of the node
     */
    public OutboxRelay(BarrelP2p node, OutboxTable table, int phase) {
        this.node = node;
        this.client = (RemindersClient) node.reminders();
        this.reminders = client.prepared();
        this.table = table;
        this.phase = phase;
        client.pauseHandlers();
    }

    PreparedReminders reminders() {
        return reminders;
    }

    OutboxTable table() {
        return table;
    }

    /** What this node knows of the outbox. Needs no statement. Any thread. */
    public OutboxStatus status() {
        return new OutboxStatus(
                committed.size() + left.get() + skipped, skipped, recovered.get(), failures.get(), lastFailure);
    }

    /** Why the outbox cannot be drained at present; null if it can. Needs no statement. Any thread. */
    public @Nullable String problem() {
        OutboxStatus.Failure last = lastFailure;
        return failing && last != null ? "Cannot drain " + table.name() + "; its rows stay: " + last.message() : null;
    }

    /** A problem while the latest drain has skipped rows. Needs no statement. Any thread. */
    public Stream<Problem> skippedRows() {
        int rows = skipped;
        String cause = "Rows of " + table.name() + " that cannot be applied: " + rows + ". One has the id ";
        String fix = "Delete a damaged row. A row from a clock that was ahead is applied when it is due.";
        return rows == 0
                ? Stream.empty()
                : Stream.of(ProblemCode.DATABASE_FAILING.error("outbox", cause + skippedExample + ".", fix));
    }

    /** Applies all rows, and only then lets the node fire reminders. Throws if the table cannot be read. */
    @Override
    public void start() {
        // The drain covers what was committed since a stop.
        committed.clear();
        OutboxDrain first = new OutboxDrain(table, reminders, false);
        first.run(() -> node.node().isPresent() && !node.hasForeignData());
        client.resumeHandlers();
        running = true;
        // No flush was scheduled for what was committed during the drain.
        flushing.set(false);
        flushSoon();
        InternalSubscriber<NodeEvent> takeOver = event -> drainWithin(0);
        subscriptions =
                List.of(node.subscribe(MemberSuspected.class, takeOver), node.subscribe(MemberDown.class, takeOver));
        onDrained(first, left.get());
    }

    /** A transaction of this node has committed a row, whose entry is being applied. Any thread. */
    void onCommitted(Row row, CompletableFuture<Applied> applied) {
        if (committed.size() < MAX_COMMITTED) {
            committed.put(row, applied);
            flushSoon();
        } else {
            left.incrementAndGet();
        }
    }

    /** A transaction of this node may have committed rows, or may still do so. Any thread. */
    void onUnknownResult() {
        drainWithin(RETRY.firstMillis());
    }

    private void flushSoon() {
        if (!committed.isEmpty() && flushing.compareAndSet(false, true)) {
            later(this::flush, BATCH_MILLIS);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the stage handles the failure
    private void flush() {
        Map<Row, CompletableFuture<Applied>> batch = Map.copyOf(committed);
        reminders
                .whenStored(batch.values())
                .whenComplete((stored, failure) -> later(
                        () -> {
                            if (failure == null) {
                                delete(batch);
                            } else {
                                leave(batch, failure);
                            }
                            flushing.set(false);
                            flushSoon();
                        },
                        0));
    }

    private void delete(Map<Row, ?> batch) {
        try {
            int kept = table.delete(List.copyOf(batch.keySet()));
            left.addAndGet(kept);
            batch.keySet().forEach(committed::remove);
            if (kept > 0) {
                drainWithin(retryMillis);
            }
        } catch (RuntimeException e) {
            leave(batch, e);
        }
    }

    private void leave(Map<Row, ?> batch, Throwable failure) {
        left.addAndGet(batch.size());
        batch.keySet().forEach(committed::remove);
        onFailure(failure);
        drainWithin(retryMillis);
    }

    private synchronized void drainWithin(long millis) {
        long due = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        if (running && (nextDrain == null || due - nextDrainNanos < 0)) {
            if (nextDrain != null) {
                nextDrain.cancel(false);
            }
            nextDrainNanos = due;
            nextDrain = thread.schedule(this::drain, millis);
        }
    }

    private void drain() {
        synchronized (this) {
            nextDrain = null;
        }
        int known = left.get();
        // A node that is not synchronized may have no peer yet, or set its entries aside.
        OutboxDrain drain = new OutboxDrain(table, reminders, reminders.isSynchronized());
        try {
            drain.run(() -> running && !node.hasForeignData());
            onDrained(drain, known);
        } catch (RuntimeException e) {
            recovered.addAndGet(drain.recovered);
            onFailure(e);
            retryDrain();
        } finally {
            drainWithin(DRAIN_PERIOD_MILLIS);
        }
    }

    /** A drain has ended. It has dealt with {@code covered} of the rows that were known to be left. */
    private void onDrained(OutboxDrain drain, int covered) {
        if (drain.recovered > 0) {
            log.atInfo().log("Applied {} left in {}", Problem.count(drain.recovered, "row"), table.name());
        }
        recovered.addAndGet(drain.recovered);
        skippedExample = drain.skippedExample;
        skipped = drain.skipped;
        left.addAndGet(drain.kept - covered);
        if (drain.failure != null) {
            onFailure(drain.failure);
        }
        if (drain.kept > 0) {
            retryDrain();
        } else {
            failing = false;
            retryMillis = RETRY.firstMillis();
            drainWithin(DRAIN_PERIOD_MILLIS);
        }
    }

    private void retryDrain() {
        long pause = retryMillis;
        retryMillis = RETRY.after(pause);
        drainWithin(pause);
    }

    private void onFailure(Throwable failure) {
        String message = NestedExceptionUtils.getMostSpecificCause(failure).toString();
        lastFailure = new OutboxStatus.Failure(Instant.now(), message);
        failures.incrementAndGet();
        if (!failing) {
            failing = true;
            log.atWarn().log("Cannot drain {}; its rows stay, and are retried: {}", table.name(), message);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the tasks handle their failures
    private synchronized void later(Runnable task, long millis) {
        if (running) {
            thread.schedule(task, millis);
        }
    }

    /** Deletes the last rows of this node, but does not let the database delay its stop for long. */
    @Override
    public void stop() {
        synchronized (this) {
            running = false;
            nextDrain = null;
        }
        subscriptions.forEach(Subscription::close);
        client.pauseHandlers();
        Map<Row, CompletableFuture<Applied>> batch = Map.copyOf(committed);
        try {
            if (!batch.isEmpty()) {
                reminders.await(reminders.whenStored(batch.values()), STOP_TIMEOUT);
                thread.schedule(() -> delete(batch), 0).get(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (RuntimeException | ExecutionException | TimeoutException e) {
            leave(batch, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            leave(batch, e);
        } finally {
            thread.stop();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return phase;
    }
}
