package io.barrel.p2p.internal.base.concurrent;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HandoffFutureTests {

    @AutoClose("shutdownNow")
    private final ExecutorService completerThread = Executors.newSingleThreadExecutor();

    private final HandoffFuture<Integer> future = new HandoffFuture<>(0);

    /** Runs it on a thread of its own. */
    private static <T> CompletableFuture<T> elsewhere(Callable<T> code) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                result.complete(code.call());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        thread.start();
        return result;
    }

    @Test
    void threadThatWaitsRunsTheCompletion() {
        CompletableFuture<Thread> completer = new CompletableFuture<>();
        CompletableFuture<Thread> waiter = elsewhere(() -> {
            assertThat(future.get()).isEqualTo(1);
            return Thread.currentThread();
        });
        await().until(() -> future.tryHandOff(() -> {
            completer.complete(Thread.currentThread());
            future.complete(1);
        }));

        assertThat(waiter).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(completer.join());
    }

    /** They may take long, and wait for what the thread does afterwards. */
    @Test
    void threadThatWaitsDoesNotRunStagesOfTheApplication() {
        CompletableFuture<Integer> stages = future.thenApply(value -> value + 1).thenApply(value -> value + 1);
        CompletableFuture<Integer> other = future.thenApply(value -> value + 1);
        CompletableFuture<Integer> waiter = elsewhere(future::get);

        await().until(() -> future.getNumberOfDependents() == 3);
        assertThat(future.tryHandOff(() -> future.complete(1))).isFalse();

        future.complete(1);
        assertThat(waiter).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(1);
        assertThat(stages.join() + other.join()).isEqualTo(5);
    }

    private static CompletableFuture<Thread> completerOf(CompletionStage<?> source) {
        CompletableFuture<Thread> result = HandoffFuture.dependentOn(source);
        source.whenComplete((value, failure) -> result.complete(Thread.currentThread()));
        return result;
    }

    @Test
    void threadThatWaitsAtTheEndOfAChainRunsAllOfIt() {
        CompletableFuture<Thread> last = completerOf(completerOf(future));
        CompletableFuture<Boolean> ranItself = elsewhere(() -> last.get() == Thread.currentThread());
        await().until(() -> future.tryHandOff(() -> future.complete(1)));
        assertThat(ranItself).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(true);
    }

    @Test
    void stageOfTheApplicationWithinAChainPreventsTheHandoff() {
        CompletableFuture<Thread> middle = completerOf(future);
        CompletableFuture<Thread> last = completerOf(middle);
        CompletableFuture<String> stage = middle.thenApply(Thread::getName);
        CompletableFuture<Thread> waiter = elsewhere(last::get);
        await().until(() -> last.getNumberOfDependents() == 2);
        assertThat(future.tryHandOff(() -> future.complete(1))).isFalse();
        future.complete(1);
        assertThat(CompletableFuture.allOf(stage, waiter)).succeedsWithin(AWAIT_TIMEOUT);
    }

    @Test
    void cancellingTheEndOfAChainCancelsItsSource() {
        completerOf(completerOf(future)).cancel(true);
        assertThat(future).isCancelled();
    }

    @Test
    void allWaitersGetTheValue() {
        CompletableFuture<Integer> first = elsewhere(future::join);
        CompletableFuture<Integer> second = elsewhere(future::get);
        CompletableFuture<Integer> third = elsewhere(() -> future.get(1, TimeUnit.MINUTES));
        await().until(() -> future.getNumberOfDependents() == 3);
        future.complete(1);

        assertThat(CompletableFuture.allOf(first, second, third)).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(first.join() + second.join() + third.join()).isEqualTo(3);
    }

    @Test
    void nobodyTakesTheCompletionIfNobodyWaits() {
        assertThat(future.tryHandOff(() -> future.complete(1))).isFalse();

        assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> future.get(1, TimeUnit.MILLISECONDS));
        assertThat(future.tryHandOff(() -> future.complete(1))).isFalse();
    }

    @Test
    void waitingEndsWhenSomebodyElseCompletesIt() {
        CompletableFuture<Integer> waiter = elsewhere(future::get);
        future.cancel(false);

        assertThat(waiter).failsWithin(AWAIT_TIMEOUT).withThrowableOfType(CancellationException.class);
    }

    @Test
    void waitingIsInterrupted() {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        CompletableFuture<Integer> waiter = elsewhere(() -> {
            thread.complete(Thread.currentThread());
            return future.get();
        });
        thread.join().interrupt();

        assertThat(waiter)
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(InterruptedException.class);
    }

    /** The completion comes at any moment of a wait that ends, or of the next one. */
    @Test
    @Tag("long")
    void completionIsRunOnce() {
        for (int i = 0; i < 20_000; i++) {
            HandoffFuture<Integer> raced = new HandoffFuture<>(0);
            AtomicInteger runs = new AtomicInteger();
            int pause = i % 100;
            CompletableFuture<Void> completer = CompletableFuture.runAsync(
                    () -> {
                        for (int spin = 0; spin < pause; spin++) {
                            Thread.onSpinWait();
                        }
                        Runnable completion = () -> raced.complete(runs.incrementAndGet());
                        if (!raced.tryHandOff(completion)) {
                            completion.run();
                        }
                    },
                    completerThread);
            Integer value = null;
            while (value == null) {
                try {
                    value = raced.get(1 + pause * 10, TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    // It is tried again.
                    Thread.onSpinWait();
                } catch (InterruptedException | ExecutionException e) {
                    throw new AssertionError(e);
                }
            }
            completer.join();
            assertThat(runs).hasValue(1);
        }
    }
}
