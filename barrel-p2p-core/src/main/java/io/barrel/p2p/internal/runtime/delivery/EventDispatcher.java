package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.CallSite;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.InternalSubscriber;
import io.barrel.p2p.internal.runtime.loop.ExecutorShutdown;
import java.util.Collection;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events in order: first to the {@link InternalSubscriber}s on the {@code -subscribers} thread, and then to
 * the application's listeners on the {@code -events} thread. The queues are bounded. Events that do not fit are dropped
 * and counted, so that a blocked listener causes no other harm than lost events. Any thread may queue an event; the
 * threads share the queues of the executors and a volatile field.
 */
public final class EventDispatcher {

    /** Events that may wait. */
    public static final int CAPACITY = 4_096;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.delivery.EventDispatcher");

    private final ExecutorService internalExecutor;
    private final ExecutorService executor;
    private final Collection<Consumer<? super NodeEvent>> listeners;
    private final LongAdder dropped;
    private final Problems problems;
    private volatile @Nullable Thread delivering;

    /**
     * A dispatcher.
     *
     * @param internalExecutor runs one task at a time and refuses more than {@link #CAPACITY}; shut down by {@link
     *     #close}
     * @param executor likewise, for the application's listeners
     * @param listeners called for each event; they may change at any time, so iterating must be safe meanwhile
     * @param dropped counts events that did not fit into the queue
     */
    public EventDispatcher(
            ExecutorService internalExecutor,
            ExecutorService executor,
            Collection<Consumer<? super NodeEvent>> listeners,
            LongAdder dropped,
            Problems problems) {
        this.internalExecutor = internalExecutor;
        this.executor = executor;
        this.listeners = listeners;
        this.dropped = dropped;
        this.problems = problems;
    }

    /** Queues an event. Any thread, never blocks. */
    public void publish(NodeEvent event) {
        enqueue(listeners, event);
    }

    /** Queues another kind of notification for its own listeners, in order with events. Any thread, never blocks. */
    public <T> void enqueue(Collection<Consumer<? super T>> to, T notification) {
        execute(internalExecutor, () -> {
            for (Consumer<? super T> subscriber : to) {
                if (subscriber instanceof InternalSubscriber) {
                    call(null, subscriber, notification);
                }
            }
            execute(executor, () -> deliverToApplication(to, notification));
        });
    }

    private void execute(ExecutorService on, Runnable delivery) {
        try {
            on.execute(delivery);
        } catch (RejectedExecutionException e) {
            dropped.increment();
            if (!on.isShutdown()) {
                problems.record(ProblemCode.EVENTS_DROPPED, null, EventDispatcher::dropped);
            }
        }
    }

    private static Problem dropped(long count) {
        return ProblemCode.EVENTS_DROPPED.error(
                null,
                "Listeners have missed " + Problem.count(count, "event") + ", because " + CAPACITY + " were waiting.",
                "Move slow work out of the listeners of the node's events, for example with @Async.");
    }

    /** Delivers what is queued, for at most {@code millis}, then ends; ends at once if a listener calls it. */
    public void close(long millis) {
        ExecutorShutdown.close(internalExecutor, millis);
        executor.shutdown();
        if (Thread.currentThread() == delivering) {
            return;
        }
        try {
            if (!executor.awaitTermination(millis, TimeUnit.MILLISECONDS)) {
                int waiting = ExecutorShutdown.interrupt(executor).size();
                log.atWarn().log("An event listener did not return in time; {} events were not delivered", waiting);
            }
        } catch (InterruptedException e) {
            executor.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    private <T> void deliverToApplication(Collection<Consumer<? super T>> to, T notification) {
        String type = notification.getClass().getSimpleName();
        CallSite site = CallSite.of("event", type, "a listener to the event %s", () -> false);
        delivering = Thread.currentThread();
        try {
            for (Consumer<? super T> listener : to) {
                if (!(listener instanceof InternalSubscriber)) {
                    call(site, listener, notification);
                }
            }
        } finally {
            delivering = null;
        }
    }

    private static <T> void call(@Nullable CallSite site, Consumer<? super T> listener, T notification) {
        ApplicationCode.run(
                site,
                () -> listener.accept(notification),
                failure -> log.atError()
                        .setCause(failure)
                        .addKeyValue("eventText", notification)
                        .log("A listener failed on {}", notification));
    }
}
