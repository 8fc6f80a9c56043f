package io.barrel.p2p.internal.base.concurrent;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Callbacks that wait or block, on real threads. The scheduler's timer runs ten times as fast. */
class CallbackSchedulerTests {

    private static final int MAX_BLOCKED = 16;

    /** The threads that run completions that are not nested. */
    private static final int MAX_ANY = 28;

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final ApplicationExecutor threads =
            new ApplicationExecutor(Executors.newCachedThreadPool(), CallbackScheduler.MAX_THREADS);
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();
    private final Semaphore gate = new Semaphore(0);
    private volatile boolean ticking = true;

    @SuppressWarnings("FutureReturnValueIgnored") // the tasks do not fail
    private final CallbackScheduler scheduler = new CallbackScheduler(
            threads,
            (task, millis) -> {
                if (ticking) {
                    loop.schedule(task, millis / 10, TimeUnit.MILLISECONDS);
                }
            },
            MAX_BLOCKED);

    @AfterEach
    void stop() {
        gate.release(10_000);
        loop.shutdownNow();
        threads.shutdownNow();
    }

    @Test
    void fourCallbacksRunWhileNoneIsOverdue() {
        ticking = false;
        run(10, 1, gate::acquireUninterruptibly);

        awaitStable(begun, CallbackScheduler.WORKERS);
        gate.release(10);
        awaitCount(ended, 10);
    }

    @Test
    void laterCompletionEndsTheWaitOfMoreCallbacksThanMayBlock() {
        CompletableFuture<String> shared = new CompletableFuture<>();
        run(3, 64, shared::join);
        awaitStable(begun, MAX_BLOCKED);
        assertThat(threads.calls())
                .allMatch(call -> call.backlog() == CallSite.Backlog.CALLS)
                .hasSize(MAX_BLOCKED);

        scheduler.execute(1, index -> shared.complete("yes"), false);

        awaitCount(ended, 3 * 64);
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // each call returns another future
    void callbacksMayWaitInAllOf() {
        run(20, 50, () -> CompletableFuture.allOf(call(), call()).join());

        awaitCount(ended, 1_000);
    }

    @Test
    void nestedCompletionsRunWhenLaterCallbacksHaveUsedUpTheReserve() {
        CompletableFuture<Void> replies = new CompletableFuture<>();
        Runnable callback = () -> CompletableFuture.allOf(call(replies)).join();
        run(1, 64, callback);
        awaitCount(begun, MAX_BLOCKED);
        run(64, 1, callback);
        awaitStable(begun, MAX_ANY);

        replies.complete(null);

        awaitCount(ended, 128);
    }

    @Test
    void callbackThatWaitsWithALockGoesOnWhileOthersAreBlockedOnThatLock() {
        Semaphore lock = new Semaphore(1);
        synchronized (scheduler) {
            run(10, 10, () -> {
                lock.acquireUninterruptibly();
                call().thenCompose(first -> call()).join();
                lock.release();
            });
        }

        awaitCount(ended, 100);
    }

    @Test
    void waiterRunsItsOwnCompletionWhenAllThreadsAreBlocked() throws Exception {
        run(1, 64, gate::acquireUninterruptibly);
        awaitCount(begun, MAX_BLOCKED);
        run(1, 64, gate::acquireUninterruptibly);
        awaitStable(begun, MAX_ANY);

        assertThat(call().get(1, TimeUnit.MINUTES)).isEqualTo("done");
        assertThat(call().thenApply(String::length)
                        .thenApply(length -> length + 1)
                        .join())
                .isEqualTo(5);
        assertThat(call().thenCompose(first -> call()).thenApply(String::length).join())
                .isEqualTo(4);
        Thread.currentThread().interrupt();
        assertThat(call().join()).isEqualTo("done");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(ended).hasValue(0);
    }

    @Test
    void blockedCallbacksDoNotDelayLaterOnes() {
        run(1, 8, gate::acquireUninterruptibly);
        awaitCount(begun, 8);
        run(1, 1, () -> {});
        awaitCount(ended, 1);
        ticking = false;

        for (int next = 2; next < 10; next++) {
            run(1, 1, () -> {});
            awaitCount(ended, next);
        }
    }

    @Test
    void stopDoesNotRunCallbacksOnItsOwnThread() throws InterruptedException {
        ticking = false;
        run(1, 20, gate::acquireUninterruptibly);

        scheduler.finish(60_000);

        awaitCount(begun, 20);
        assertThat(ended).hasValue(0);
    }

    @Test
    void stopLeavesWhatExceedsTheThreadsToTheWorkers() throws InterruptedException {
        ticking = false;
        run(1, 64, gate::acquireUninterruptibly);

        scheduler.finish(100);
        threads.shutdown();

        awaitStable(begun, 2 * MAX_BLOCKED);
        gate.release(64);
        awaitCount(ended, 64);
    }

    @Test
    void restOfABatchGoesOnBehindACallbackThatHangs() {
        AtomicBoolean first = new AtomicBoolean(true);
        run(1, 10, () -> {
            if (first.getAndSet(false)) {
                gate.acquireUninterruptibly();
            }
        });

        awaitCount(ended, 9);
    }

    @Test
    void interruptFlagEndsWithItsCallback() {
        AtomicInteger interrupted = new AtomicInteger();
        run(1, 10, () -> {
            interrupted.addAndGet(Thread.currentThread().isInterrupted() ? 1 : 0);
            Thread.currentThread().interrupt();
        });

        awaitCount(ended, 10);
        assertThat(interrupted).hasValue(0);
    }

    private void run(int batches, int size, Runnable callback) {
        for (int batch = 0; batch < batches; batch++) {
            scheduler.execute(
                    size,
                    index -> {
                        begun.incrementAndGet();
                        callback.run();
                        ended.incrementAndGet();
                    },
                    false);
        }
    }

    /** A call of the node, which the loop answers. */
    private CompletableFuture<String> call() {
        return call(CompletableFuture.completedFuture(null));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it does not fail
    private CompletableFuture<String> call(CompletableFuture<Void> reply) {
        HandoffFuture<String> result = new HandoffFuture<>(0);
        result.beginCall();
        Runnable completion = result.queue(() -> result.complete("done"));
        reply.thenRunAsync(() -> scheduler.execute(1, index -> completion.run(), result.isNested()), loop);
        return result;
    }

    private static void awaitCount(AtomicInteger count, int expected) {
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> assertThat(count).hasValue(expected));
    }

    private static void awaitStable(AtomicInteger count, int expected) {
        await().atMost(AWAIT_TIMEOUT).during(100, TimeUnit.MILLISECONDS).until(() -> count.get() == expected);
    }
}
