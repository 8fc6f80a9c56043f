package io.barrel.p2p.internal.client.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class DeferredServiceCallsTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Test
    void callsOfOneServiceAreMadeInOrder() {
        AtomicBoolean unknown = new AtomicBoolean(true);
        DeferredServiceCalls calls = early(service -> unknown.get());
        List<Integer> made = new CopyOnWriteArrayList<>();
        List<CompletionStage<Integer>> results = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            int number = i;
            unknown.set(i < 50);
            results.add(calls.call("shop", nothing(), TIMEOUT, (payload, left) -> {
                made.add(number);
                return CompletableFuture.completedStage(number);
            }));
        }

        assertThat(results)
                .allSatisfy(result -> assertThat(result.toCompletableFuture()).succeedsWithin(TIMEOUT));
        assertThat(made).hasSize(100).isSorted();
    }

    @Test
    void callsThatWaitAreBoundedByNumberAndSize() {
        assertThat(waitingOf(early(service -> true), 1)).isEqualTo(DeferredServiceCalls.MAX_CALLS);
        assertThat(waitingOf(early(service -> true), 1 << 20)).isEqualTo(DeferredServiceCalls.MAX_BYTES >> 20);
    }

    /** How many calls with so large payloads wait before one is made at once. */
    private static int waitingOf(DeferredServiceCalls calls, int size) {
        AtomicBoolean made = new AtomicBoolean();
        int count = 0;
        while (!made.get()) {
            assertThat(calls.call("shop", ByteBuffer.allocate(size), Duration.ofHours(1), (payload, left) -> {
                        made.set(true);
                        return new CompletableFuture<String>();
                    }))
                    .isNotDone();
            count++;
        }
        return count - 1;
    }

    @Test
    void cancellingCancelsTheCallThatWasMade() {
        AtomicInteger polls = new AtomicInteger();
        CompletableFuture<String> made = new CompletableFuture<>();
        CompletionStage<String> call =
                early(service -> polls.incrementAndGet() < 5).call("shop", nothing(), TIMEOUT, (payload, left) -> made);
        await().atMost(TIMEOUT).until(() -> made.getNumberOfDependents() > 0);

        call.toCompletableFuture().cancel(true);

        assertThat(made).isCancelled();
    }

    @Test
    void callIsMadeAtItsTimeoutAndFailsWithWhatItThrows() {
        assertThat(early(service -> true).call("shop", nothing(), Duration.ofMillis(50), (payload, left) -> {
                    throw new IllegalArgumentException("too late");
                }))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("too late");
    }

    @Test
    void callThatWaitsForAPartOfItsTimeoutIsMadeWithTheRest() {
        CompletionStage<Duration> rest = early(service -> true)
                .call(
                        "shop",
                        nothing(),
                        Duration.ofMillis(50),
                        Duration.ofHours(2),
                        (payload, left) -> CompletableFuture.completedStage(left));

        assertThat(rest.toCompletableFuture())
                .succeedsWithin(TIMEOUT)
                .matches(left -> left.compareTo(Duration.ofHours(1)) > 0);
    }

    @Test
    void callbacksThatBlockDoNotHoldUpOtherDeferredCalls() {
        AtomicBoolean unknown = new AtomicBoolean(true);
        AtomicBoolean lateUnknown = new AtomicBoolean(true);
        DeferredServiceCalls calls = early(service -> service.equals("shop") ? unknown.get() : lateUnknown.get());
        Semaphore callbacks = new Semaphore(0);
        for (int i = 0; i < 4; i++) {
            calls.call("shop", nothing(), TIMEOUT, (payload, left) -> CompletableFuture.completedStage(1))
                    .thenRun(callbacks::acquireUninterruptibly);
        }
        CompletableFuture<Integer> made = new CompletableFuture<>();
        calls.call("late", nothing(), Duration.ofHours(1), (payload, left) -> {
            made.complete(1);
            return made;
        });
        try {
            unknown.set(false);
            await().atMost(TIMEOUT).until(() -> callbacks.getQueueLength() == 4);

            lateUnknown.set(false);

            assertThat(made).succeedsWithin(TIMEOUT);
        } finally {
            callbacks.release(4);
        }
    }

    @Test
    void callbackOfACallThatIsAnsweredAtOnceDoesNotHoldUpTheNextCall() {
        AtomicBoolean unknown = new AtomicBoolean(true);
        DeferredServiceCalls calls = early(service -> unknown.get());
        CompletableFuture<Integer> answeredMeanwhile = new CompletableFuture<>() {
            @Override
            public CompletableFuture<Integer> whenComplete(BiConsumer<? super Integer, ? super Throwable> action) {
                complete(1);
                return super.whenComplete(action);
            }
        };
        Semaphore callback = new Semaphore(0);
        calls.call("shop", nothing(), TIMEOUT, (payload, left) -> answeredMeanwhile)
                .thenRun(callback::acquireUninterruptibly);
        CompletionStage<Integer> next =
                calls.call("shop", nothing(), TIMEOUT, (payload, left) -> CompletableFuture.completedStage(2));
        try {
            unknown.set(false);

            assertThat(next.toCompletableFuture()).succeedsWithin(TIMEOUT);
        } finally {
            callback.release();
        }
    }

    private static DeferredServiceCalls early(Predicate<String> mayBeKnownSoon) {
        return new DeferredServiceCalls(mayBeKnownSoon, System::nanoTime, UnaryOperator.identity());
    }

    private static ByteBuffer nothing() {
        return ByteBuffer.allocate(0);
    }
}
