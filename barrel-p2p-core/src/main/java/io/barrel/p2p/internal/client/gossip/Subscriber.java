package io.barrel.p2p.internal.client.gossip;

import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.gossip.GossipListener;
import io.barrel.p2p.gossip.Lagged;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.CallSite;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.base.text.LogSafeText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A listener and its queue. The queue is bounded by number and by bytes; what does not fit is dropped, and the listener
 * gets a {@link Lagged} in its place.
 *
 * <p>The loop fills the queue, one {@code -gossip} thread at a time drains it, and any thread may close it. Its monitor
 * guards the queue and the task, and is not held while the listener is called.
 */
final class Subscriber implements CallSite {

    /** Max calls in one task, before it yields to other subscribers. */
    private static final int SLICE = 64;

    /** How long a task may call its listener before it yields, in milliseconds. */
    private static final long SLICE_MILLIS = 5;

    /** How long a broadcast waits for its listener before that is logged, in milliseconds. */
    static final long WARN_AFTER_MILLIS = 1_000;

    /** How long it is not logged again, in milliseconds. */
    static final long WARN_INTERVAL_MILLIS = 60_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.gossip.Subscriber");

    private final String topic;
    private final GossipListener listener;
    private final GossipConfig config;
    private final LongAdder lost;
    private final Deque<Queued> queue = new ArrayDeque<>();
    private final LongSupplier clock;
    private final Supplier<ListenerScheduler> scheduler;
    private final FailureReporter failures;
    private long bytes;
    private long missed;
    private @Nullable Task task;
    private boolean closed;

    /** When it may be logged again that broadcasts wait. */
    private long quietUntil = Long.MIN_VALUE;

    /** Calls the listener for what is queued. A task that has not begun may be replaced by one on another executor. */
    final class Task {

        private final long since = clock.getAsLong();
        private boolean begun;

        String topic() {
            return topic;
        }

        /** The task gets no thread: the node stops, or too many subscribers wait for a thread. */
        void onRejected() {
            abandon(this);
        }

        void run() {
            if (!begin(this)) {
                return;
            }
            try {
                drain();
            } catch (OutOfMemoryError e) {
                // The node starts again, and then replaces this task.
                synchronized (Subscriber.this) {
                    begun = false;
                }
                throw e;
            }
        }
    }

    /** A broadcast, its enqueue time, and how many before it were lost; no broadcast if the last ones were lost. */
    private record Queued(@Nullable SharedBroadcast offer, long missed, int bytes, long since) {}

    Subscriber(
            String topic,
            GossipListener listener,
            GossipConfig config,
            LongAdder lost,
            LongSupplier clock,
            Supplier<ListenerScheduler> scheduler,
            FailureReporter failures) {
        this.topic = topic;
        this.listener = listener;
        this.config = config;
        this.lost = lost;
        this.clock = clock;
        this.scheduler = scheduler;
        this.failures = failures;
    }

    /** The executor was replaced. Tasks that the former one has not begun run on the new one. */
    void restart() {
        Task next;
        synchronized (this) {
            if (task == null ? missed == 0 : task.begun) {
                // There is nothing to do, or a call still runs on the former executor and will be its last.
                return;
            }
            next = new Task();
            task = next;
        }
        run(next);
    }

    void offer(SharedBroadcast offer) {
        long now = clock.getAsLong();
        warnIfLate(now);
        Task next;
        synchronized (this) {
            if (closed) {
                return;
            }
            // A single broadcast always fits, whatever its size.
            if (!queue.isEmpty() && !hasCapacity(bytes + offer.size())) {
                lose("A listener's queue has reached barrel.p2p.gossip.queue-length or queue-bytes");
            } else {
                offer.retain();
                queue.add(new Queued(offer, missed, offer.size(), now));
                missed = 0;
                bytes += offer.size();
            }
            if (task != null) {
                return;
            }
            next = new Task();
            task = next;
        }
        run(next);
    }

    private boolean hasCapacity(long sum) {
        return queue.size() < config.queueLength() && sum <= config.queueBytes();
    }

    private void lose(String reason) {
        missed++;
        lost.increment();
        failures.dropped(Kind.LISTENER, topic, reason, "Speed the listener up, publish less, or raise that limit.");
    }

    /** The memory of its queue, in bytes; 0 if {@link #trim} can drop nothing. */
    synchronized long backlog() {
        return queue.size() <= 1 ? 0 : bytes + (long) queue.size() * NodeMemory.MESSAGE_OVERHEAD_BYTES;
    }

    /** Drops the newest broadcasts until the backlog is at most that. */
    synchronized void trim(long maxBacklog, String reason) {
        while (backlog() > maxBacklog) {
            loseNewest(reason);
        }
    }

    private void loseNewest(String reason) {
        Queued newest = queue.removeLast();
        bytes -= newest.bytes();
        missed += newest.missed();
        drop(newest);
        lose(reason);
    }

    private void warnIfLate(long now) {
        long late;
        int waiting;
        boolean called;
        synchronized (this) {
            Queued first = queue.peek();
            late = first == null ? 0 : now - first.since();
            waiting = queue.size();
            called = task != null && (task.begun || now - task.since < WARN_AFTER_MILLIS);
            if (late < WARN_AFTER_MILLIS || now < quietUntil) {
                return;
            }
            quietUntil = now + WARN_INTERVAL_MILLIS;
        }
        LoggingEventBuilder warning = log.atWarn().addKeyValue("topic", topic);
        if (called) {
            warning.log(
                    "A listener to {} is slow: {} broadcasts are queued for it, the oldest for {} ms",
                    topic,
                    waiting,
                    late);
        } else {
            warning.log(
                    "No thread is free for a listener to {}: {} broadcasts are queued for it, the oldest for {} ms."
                            + " Other listeners block; raise gossip.listener-threads",
                    topic,
                    waiting,
                    late);
        }
    }

    private void run(Task next) {
        scheduler.get().add(next);
    }

    private synchronized void abandon(Task rejected) {
        if (task != rejected) {
            return;
        }
        task = null;
        while (!queue.isEmpty()) {
            loseNewest("The node stops, or too many listeners wait for barrel.p2p.gossip.listener-threads");
        }
    }

    private static void drop(Queued waiting) {
        if (waiting.offer() != null) {
            waiting.offer().release();
        }
    }

    private synchronized boolean begin(Task begins) {
        boolean isCurrent = task == begins;
        begins.begun |= isCurrent;
        return isCurrent;
    }

    private void drain() {
        long end = clock.getAsLong() + SLICE_MILLIS;
        for (int i = 0; i < SLICE && (i == 0 || clock.getAsLong() < end); i++) {
            Queued next = next();
            if (next == null) {
                return;
            }
            call(next);
            if (Thread.currentThread().isInterrupted()) {
                // The node stops.
                break;
            }
        }
        run(nextTask());
    }

    private synchronized Task nextTask() {
        Task next = new Task();
        task = next;
        return next;
    }

    private synchronized @Nullable Queued next() {
        Queued next = queue.poll();
        if (next != null) {
            bytes -= next.bytes();
            drop(next);
            return next;
        }
        if (missed > 0 && !closed) {
            // The last broadcasts were lost. The listener learns it now, because another broadcast may never come.
            Queued last = new Queued(null, missed, 0, 0);
            missed = 0;
            return last;
        }
        task = null;
        return null;
    }

    private void call(Queued waiting) {
        if (waiting.missed() > 0) {
            guarded(() -> listener.onLagged(new Lagged(topic, waiting.missed())));
        }
        SharedBroadcast offer = waiting.offer();
        if (offer != null && !isClosed()) {
            guarded(() -> listener.onBroadcast(offer.broadcast()));
        }
    }

    private void guarded(ApplicationCode.Action call) {
        ApplicationCode.run(
                this,
                call,
                failure -> log.atError()
                        .setCause(failure)
                        .addKeyValue("topic", topic)
                        .log("A listener to {} failed", topic));
    }

    @Override
    public String subject() {
        return topic;
    }

    @Override
    public String description() {
        return "the listener " + LogSafeText.of(listener.toString()) + " to the topic " + topic;
    }

    @Override
    public synchronized Backlog backlog(boolean saturated) {
        return Backlog.of(saturated || !queue.isEmpty());
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    synchronized void close() {
        closed = true;
        queue.forEach(Subscriber::drop);
        queue.clear();
    }
}
