package io.barrel.p2p.internal.client.service;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.concurrent.JoinableThreads;
import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.internal.base.framing.Buffers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Defers the service calls of a node that has just started and does not know yet which members offer the service. They
 * are made when it knows, or when it is clear that it will not; the calls of one service are made in order.
 *
 * <p>Any thread may call it; its monitor guards the waiting calls. A thread of its own makes them, and four others
 * complete the results of those that end at once.
 */
final class DeferredServiceCalls {

    /** How many calls may wait; further ones are made at once. */
    static final int MAX_CALLS = 16_384;

    /** How many bytes their payloads may have. */
    static final int MAX_BYTES = 16 << 20;

    private static final int THREADS = 4;
    private static final long POLL_MILLIS = 20;
    private static final long IDLE_MILLIS = 5_000;
    private static final long STOP_MILLIS = 1_000;

    private final JoinableThreads threads = JoinableThreads.daemons("barrel-p2p-early-calls");

    /** Makes the calls. No dependent stage runs on it, because that may wait for another deferred call. */
    private final ThreadPoolExecutor poller = pool(1);

    /** Completes the results of calls that end at once. */
    private final ThreadPoolExecutor completions = pool(THREADS);

    private final Predicate<String> mayBeKnownSoon;
    private final LongSupplier nanos;
    private final UnaryOperator<Runnable> withContext;
    private final List<DeferredCall<?>> waiting = new ArrayList<>();
    private long bytes;
    private volatile boolean empty = true;

    /**
     * Creates a queue without waiting calls.
     *
     * @param mayBeKnownSoon whether a service may be known soon, so that its calls wait
     * @param nanos a clock that never goes back
     * @param withContext wraps a task so that it runs with the context of the current thread
     */
    DeferredServiceCalls(Predicate<String> mayBeKnownSoon, LongSupplier nanos, UnaryOperator<Runnable> withContext) {
        this.mayBeKnownSoon = mayBeKnownSoon;
        this.nanos = nanos;
        this.withContext = withContext;
    }

    /** Its threads end some time after the node starts. */
    private ThreadPoolExecutor pool(int size) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                size, size, IDLE_MILLIS, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), threads);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Makes a call, now or later.
     *
     * @param timeout for waiting and calling together
     * @param call makes the call with the payload, within the time that is left
     * @return the result of the call. Cancelling it cancels the call
     */
    <T> CompletionStage<T> call(
            String service,
            ByteBuffer payload,
            Duration timeout,
            BiFunction<ByteBuffer, Duration, CompletionStage<T>> call) {
        return call(service, payload, timeout, timeout, call);
    }

    /** As the other {@code call}, but waits at most {@code maxWait}: this call can be made without the members. */
    <T> CompletionStage<T> call(
            String service,
            ByteBuffer payload,
            Duration maxWait,
            Duration timeout,
            BiFunction<ByteBuffer, Duration, CompletionStage<T>> call) {
        if (!empty || mayBeKnownSoon.test(service)) {
            ByteBuffer copy = Buffers.copy(payload);
            long now = nanos.getAsLong();
            DeferredCall<T> deferred =
                    new DeferredCall<>(service, copy, now + maxWait.toNanos(), now + timeout.toNanos(), call);
            if (add(deferred)) {
                return deferred.result;
            }
        }
        return call.apply(payload, timeout);
    }

    /** Waits at most a second until deferred calls have failed and the threads have ended. Called after the stop. */
    void awaitIdle() {
        List<ThreadPoolExecutor> pools = List.of(poller, completions);
        pools.forEach(pool -> pool.setKeepAliveTime(1, TimeUnit.NANOSECONDS));
        threads.join(STOP_MILLIS);
        pools.forEach(pool -> pool.setKeepAliveTime(IDLE_MILLIS, TimeUnit.MILLISECONDS));
    }

    private synchronized boolean add(DeferredCall<?> deferred) {
        boolean follows = waiting.stream().anyMatch(before -> before.service.equals(deferred.service));
        long sum = bytes + deferred.payload.remaining();
        if (waiting.size() >= MAX_CALLS || sum > MAX_BYTES || !(follows || mayBeKnownSoon.test(deferred.service))) {
            return false;
        }
        waiting.add(deferred);
        bytes = sum;
        if (empty) {
            empty = false;
            poller.execute(this::poll);
        }
        return true;
    }

    /**
     * Makes the calls that need not wait any more. They stay in the list until they are made, so that no later call
     * overtakes them.
     */
    private void poll() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        List<DeferredCall<?>> due = due();
        due.forEach(deferred -> deferred.invocation.run());
        remove(due);
    }

    private synchronized List<DeferredCall<?>> due() {
        Map<String, Boolean> unknown = new HashMap<>();
        long now = nanos.getAsLong();
        return waiting.stream()
                .filter(deferred -> deferred.dueNanos - now <= 0
                        || !unknown.computeIfAbsent(deferred.service, mayBeKnownSoon::test))
                .toList();
    }

    private synchronized void remove(List<DeferredCall<?>> made) {
        waiting.removeAll(Set.copyOf(made));
        made.forEach(deferred -> bytes -= deferred.size);
        empty = waiting.isEmpty();
        if (!empty) {
            poller.execute(this::poll);
        }
    }

    private final class DeferredCall<T> {

        private final String service;
        private final ByteBuffer payload;
        private final int size;
        private final long dueNanos;
        private final long deadlineNanos;
        private final BiFunction<ByteBuffer, Duration, CompletionStage<T>> call;
        private final CompletableFuture<T> result = new NodeFuture<>();
        private final Runnable invocation = withContext.apply(this::invoke);

        DeferredCall(
                String service,
                ByteBuffer payload,
                long dueNanos,
                long deadlineNanos,
                BiFunction<ByteBuffer, Duration, CompletionStage<T>> call) {
            this.service = service;
            this.payload = payload;
            this.size = payload.remaining();
            this.dueNanos = dueNanos;
            this.deadlineNanos = deadlineNanos;
            this.call = call;
        }

        private void invoke() {
            if (result.isDone()) {
                return;
            }
            long left = Math.max(1_000_000, deadlineNanos - nanos.getAsLong());
            follow(ApplicationCode.call(
                    () -> call.apply(payload, Duration.ofNanos(left)).toCompletableFuture(),
                    CompletableFuture::failedFuture));
        }

        /** Stages that depend on the result may block, and must not delay the calls after this one. */
        @SuppressWarnings("FutureReturnValueIgnored") // the tasks do not fail
        private void follow(CompletableFuture<T> made) {
            Futures.propagateCancellation(result, made);
            Thread polling = Thread.currentThread();
            made.whenComplete((value, failure) -> {
                if (Thread.currentThread().equals(polling)) {
                    completions.execute(() -> Futures.complete(result, value, failure));
                } else {
                    Futures.complete(result, value, failure);
                }
            });
        }
    }
}
