package io.barrel.p2p.internal.base.concurrent;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Callbacks that wait or block, on real threads. The scheduler's timers run twenty times as fast. */
class CallbackSchedulerTests {

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final ApplicationExecutor threads =
            new ApplicationExecutor(Executors.newCachedThreadPool(), CallbackScheduler.MAX_THREADS);
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();
    private final Semaphore gate = new Semaphore(0);
    private volatile boolean checking = true;

    @SuppressWarnings("FutureReturnValueIgnored") // the tasks do not fail
    private final CallbackScheduler scheduler = new CallbackScheduler(threads, (task, millis) -> {
        if (checking || millis < 1_000) {
            loop.schedule(task, millis / 20, TimeUnit.MILLISECONDS);
        }
    });

    @AfterEach
    void stop() {
        gate.release(10_000);
        loop.shutdownNow();
        threads.shutdownNow();
    }

    @Test
    void callbacksOfOneBatchWaitTogetherUpToTheLimit() {
        NodeFuture<String> reply = new NodeFuture<>();

        run(1, 300, () -> reply.thenApply(String::length).join());

        awaitCount(begun, CallbackScheduler.MAX_WAITING + CallbackScheduler.LIMIT);
        assertThat(threads.calls().filter(call -> call.backlog() == CallSite.Backlog.CALLS))
                .isNotEmpty();
        reply.complete("yes");
        awaitCount(ended, 300);
    }

    @Test
    void callbacksBeyondTheLimitStillGetTheResultsOfTheirOwnCalls() {
        run(20, 50, () -> call().thenCompose(first -> call()).join());

        awaitCount(ended, 1_000);
    }

    @Test
    void callbacksBeyondTheLimitStillGetTheLastResultOfABatch() {
        run(20, 50, () -> {
            NodeFuture<Integer> last = new NodeFuture<>();
            Callback owner = Callback.current();
            loop.execute(() -> scheduler.execute(
                    5,
                    index -> {
                        if (index == 4) {
                            last.complete(index);
                        }
                    },
                    owner));
            last.join();
        });

        awaitCount(ended, 1_000);
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // each call returns another future
    void callbacksMayWaitInAllOf() {
        run(
                20,
                50,
                () -> CompletableFuture.allOf(call().toCompletableFuture(), call().toCompletableFuture())
                        .join());

        awaitCount(ended, 1_000);
    }

    @Test
    void callbacksMayWaitForCallsThatAPlainFutureComposes() {
        run(
                10,
                2,
                () -> CompletableFuture.completedFuture("start")
                        .thenCompose(start -> call())
                        .thenCompose(first -> call())
                        .join());

        awaitCount(ended, 20);
    }

    @Test
    void callbacksThatWaitForAnotherFutureKeepTheLimit() {
        CompletableFuture<String> other = new CompletableFuture<>();

        run(10, 2, () -> {
            CompletableFuture<String> unusedSent = new NodeFuture<String>().toCompletableFuture();
            other.join();
        });

        awaitCount(begun, CallbackScheduler.LIMIT);
        await().during(200, TimeUnit.MILLISECONDS).until(() -> begun.get() == CallbackScheduler.LIMIT);
        other.complete("yes");
        awaitCount(ended, 20);
    }

    @Test
    void callbacksCountAgainWhenTheyHaveWaited() {
        checking = false;
        NodeFuture<String> reply = new NodeFuture<>();
        AtomicInteger blocking = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        run(1, 50, () -> {
            reply.join();
            most.accumulateAndGet(blocking.incrementAndGet(), Math::max);
            gate.acquireUninterruptibly();
            blocking.decrementAndGet();
        });
        awaitCount(begun, 50);
        await().atMost(AWAIT_TIMEOUT).until(() -> reply.getNumberOfDependents() == 50);

        reply.complete("yes");
        awaitCount(blocking, CallbackScheduler.LIMIT);
        gate.release(50);

        awaitCount(ended, 50);
        assertThat(most).hasValue(CallbackScheduler.LIMIT);
    }

    @Test
    void callbackThatWaitsWithALockGoesOnWhileOthersAreBlockedOnThatLock() {
        Semaphore lock = new Semaphore(1);

        run(10, 100, () -> {
            lock.acquireUninterruptibly();
            call().join();
            lock.release();
        });

        awaitCount(ended, 1_000);
    }

    @Test
    void callbackThatWaitsWithAMonitorNeedsNoStall() {
        checking = false;
        Object monitor = new Object();

        run(10, 10, () -> {
            synchronized (monitor) {
                call().join();
            }
        });

        awaitCount(ended, 100);
    }

    @Test
    void callbacksMayWaitForAnotherCallBeforeAllOf() {
        NodeFuture<String> late = new NodeFuture<>();

        run(1, 8, () -> {
            CompletableFuture<Integer> converted =
                    late.thenApply(String::length).toCompletableFuture();
            call().join();
            gate.release();
            CompletableFuture.allOf(converted).join();
        });

        await().atMost(AWAIT_TIMEOUT).until(() -> gate.availablePermits() == 8);
        late.complete("yes");
        awaitCount(ended, 8);
    }

    @Test
    void pipelinesOfAWaitingCallbackDoNotStarveTheOthers() {
        NodeFuture<String> reply = new NodeFuture<>();
        AtomicInteger steps = new AtomicInteger();
        run(1, 1, () -> {
            for (int i = 0; i < 200; i++) {
                callUntil(reply, steps);
            }
            reply.join();
        });
        await().atMost(AWAIT_TIMEOUT).until(() -> reply.getNumberOfDependents() == 1);
        int before = steps.get();
        await().atMost(AWAIT_TIMEOUT).until(() -> steps.get() > before + 200);

        run(10, 10, () -> {});

        awaitCount(ended, 100);
        reply.complete("yes");
        awaitCount(ended, 101);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the steps do not fail
    private void callUntil(CompletableFuture<?> end, AtomicInteger steps) {
        if (!end.isDone()) {
            steps.incrementAndGet();
            NodeFuture<String> result = new NodeFuture<>();
            result.thenRun(() -> {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
                callUntil(end, steps);
            });
            answer(result);
        }
    }

    @Test
    void pipelineDoesNotRetainTheCallbacksThatHaveReturned() {
        CallbackWorker worker = new CallbackWorker(scheduler, CompletionBatch.NONE);
        Callback last = new Callback(worker, null);
        WeakReference<Callback> first = new WeakReference<>(last);
        for (int i = 0; i < 3; i++) {
            Callback next = new Callback(worker, last);
            last.onReturned();
            last = next;
        }

        await().atMost(AWAIT_TIMEOUT).until(() -> {
            System.gc();
            return first.get() == null;
        });
        assertThat(Callback.running(last)).isSameAs(last);
    }

    @Test
    void stopLeavesABatchToTheWorkerThatHasIt() {
        checking = false;
        run(1, 10, gate::acquireUninterruptibly);
        awaitCount(begun, 1);

        threads.shutdown();
        scheduler.finish();

        assertThat(begun).hasValue(1);
        gate.release(10);
        awaitCount(ended, 10);
    }

    @Test
    void restOfABatchGoesOnBehindACallbackThatHangs() {
        CountDownLatch first = new CountDownLatch(1);

        run(1, 10, () -> {
            if (first.getCount() == 1) {
                first.countDown();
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
                    null);
        }
    }

    /** A call of the node, which the loop answers. */
    private CompletableFuture<String> call() {
        NodeFuture<String> result = new NodeFuture<>();
        answer(result);
        return result;
    }

    private void answer(NodeFuture<String> result) {
        Callback owner = Callback.current();
        loop.execute(() -> scheduler.execute(1, index -> result.complete("done"), Callback.running(owner)));
    }

    private static void awaitCount(AtomicInteger count, int expected) {
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> assertThat(count).hasValue(expected));
    }
}
