package io.barrel.p2p.internal.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.internal.io.link.ManualLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class LoopCallQueueTests {

    private final ManualLoop loop = new ManualLoop();
    private final ManualExecutor threads = new ManualExecutor();
    private final CompletionBatcher completions = new CompletionBatcher(threads, loop);
    private final LoopCallQueue requests = new LoopCallQueue(loop, completions);
    private final InFlightLimit limit = new InFlightLimit("questions", 2, InFlightLimit.bytes("questions", 100));
    private final List<LoopCall<String>> begun = new ArrayList<>();
    private final List<LoopCall<String>> cancelled = new ArrayList<>();
    private boolean detached;

    private CompletableFuture<String> submit(int size) {
        return requests.submit(limit, size, new LoopCall.Task<>() {
            @Override
            public void begin(LoopCall<String> request) {
                begun.add(request);
            }

            @Override
            public Exception rejectedException(String full) {
                return new IllegalStateException(full);
            }

            @Override
            public Exception stoppedException() {
                return new IllegalStateException("stopped");
            }

            @Override
            public boolean isDetached() {
                return detached;
            }

            @Override
            public void onCancelled() {
                cancelled.add(begun.get(begun.size() - 1));
            }
        });
    }

    private static void failsWith(CompletableFuture<String> future, String text) {
        assertThat(future)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(IllegalStateException.class)
                .withMessageContaining(text);
    }

    @Test
    void futureCompletesOnAnotherThreadThanTheLoop() {
        CompletableFuture<String> response = submit(1);
        loop.advance(0);
        begun.get(0).complete("yes");
        assertThat(response).isNotDone();

        threads.runAll();

        assertThat(response).isCompletedWithValue("yes");
    }

    @Test
    void callsInFlightAreBoundedByCountAndBytes() {
        CompletableFuture<String> large = submit(100);
        failsWith(submit(1), "100 bytes of questions are already in flight");
        CompletableFuture<String> empty = submit(0);
        failsWith(submit(0), "2 questions are already in flight");

        loop.advance(0);
        begun.forEach(request -> request.complete("yes"));
        threads.runAll();

        assertThat(large).isCompleted();
        assertThat(empty).isCompleted();
        assertThat(limit.inFlight()).isZero();
        assertThat(submit(100)).isNotDone();
    }

    @Test
    void callerMaySubmitAgainAsSoonAsItsFutureCompletes() {
        CompletableFuture<Boolean> refused =
                submit(100).thenApply(response -> submit(100).isDone());
        loop.advance(0);
        begun.get(0).complete("yes");
        threads.runAll();

        assertThat(refused).isCompletedWithValue(false);
    }

    @Test
    void taskThatFailsFailsItsRequest() {
        CompletableFuture<String> response = requests.submit(
                limit,
                0,
                LoopCall.Task.of(
                        request -> {
                            throw new IllegalStateException("from the test");
                        },
                        IllegalStateException::new,
                        IllegalStateException::new));
        loop.advance(0);
        threads.runAll();

        failsWith(response, "from the test");
    }

    @Test
    void outOfMemoryInATaskReachesTheLoop() {
        CompletableFuture<String> response = requests.submit(
                limit,
                0,
                LoopCall.Task.of(
                        request -> {
                            throw new OutOfMemoryError("from the test");
                        },
                        IllegalStateException::new,
                        IllegalStateException::new));
        CompletableFuture<String> next = submit(1);

        assertThatThrownBy(() -> loop.advance(0)).isInstanceOf(OutOfMemoryError.class);

        loop.advance(0);
        begun.get(0).complete("yes");
        threads.runAll();
        assertThat(response).isCompletedExceptionally();
        assertThat(next).isCompletedWithValue("yes");
    }

    @Test
    void taskForWhichThereWasNoMemoryToWakeTheLoopIsTakenWithTheNext() {
        List<Integer> ran = new ArrayList<>();
        loop.withoutMemory = true;
        assertThatThrownBy(() -> requests.post(() -> ran.add(1))).isInstanceOf(OutOfMemoryError.class);
        loop.withoutMemory = false;

        requests.post(() -> ran.add(2));
        loop.advance(0);

        assertThat(ran).containsExactly(1, 2);
    }

    @Test
    void futureCompletesLaterIfThereIsNoMemoryForAThread() {
        CompletableFuture<String> response = submit(1);
        loop.advance(0);
        threads.withoutMemory = true;
        begun.get(0).complete("yes");
        threads.withoutMemory = false;

        loop.advance(10);
        threads.runAll();

        assertThat(response).isCompletedWithValue("yes");
    }

    @Test
    void futureCompletesWhenTheNodeStopsIfThereIsNoMemoryForAThreadUntilThen() {
        CompletableFuture<String> response = submit(1);
        loop.advance(0);
        threads.withoutMemory = true;
        begun.get(0).complete("yes");
        loop.advance(10);
        assertThat(response).isNotDone();

        loop.end();
        completions.finish(500);

        assertThat(response).isCompletedWithValue("yes");
    }

    @Test
    void cancelledCallIsNotRetained() {
        CompletableFuture<String> response = submit(1);
        loop.advance(0);
        response.cancel(false);
        loop.advance(0);

        assertThat(cancelled).hasSize(1);
        assertThat(begun.get(0).isDone()).isTrue();
        assertThat(limit.inFlight()).isZero();
        requests.close();
        begun.get(0).complete("too late");
        threads.runAll();
        assertThat(response).isCancelled();
    }

    @Test
    void detachedRequestContinuesWithoutItsFuture() {
        detached = true;
        CompletableFuture<String> response = submit(1);
        loop.advance(0);
        response.cancel(false);
        loop.advance(0);

        assertThat(cancelled).isEmpty();
        assertThat(begun.get(0).isDone()).isFalse();
        assertThat(limit.inFlight()).isEqualTo(1);
        begun.get(0).complete("yes");
        threads.runAll();
        assertThat(limit.inFlight()).isZero();
    }

    @Test
    void detachedRequestFailsAsADependentStageDoes() {
        detached = true;
        List<CompletableFuture<String>> responses = List.of(submit(101), submit(1));
        requests.close();
        threads.runAll();
        assertThat(responses)
                .allSatisfy(response -> assertThat(response.handle((value, failure) -> failure))
                        .isCompletedWithValueMatching(failure -> failure instanceof CompletionException
                                && failure.getCause() instanceof IllegalStateException));
    }

    @Test
    void everyFutureCompletesWhenTheNodeStops() {
        CompletableFuture<String> hasBegun = submit(1);
        loop.advance(0);
        CompletableFuture<String> waits = submit(1);
        requests.close();
        threads.runAll();
        CompletableFuture<String> late = submit(1);
        threads.runAll();

        assertThat(List.of(hasBegun, waits, late)).allSatisfy(future -> failsWith(future, "stopped"));
        assertThat(begun).hasSize(1);
    }

    @Test
    void loopThatHasEndedFailsNewCalls() {
        loop.end();
        CompletableFuture<String> late = submit(1);
        threads.runAll();

        failsWith(late, "stopped");
    }

    @Test
    void tasksRunInOrderAndYieldTheLoop() {
        List<Integer> ran = new ArrayList<>();
        for (int i = 0; i <= LoopCallQueue.MAX_BATCH; i++) {
            int number = i;
            requests.post(() -> ran.add(number));
        }
        loop.execute(() -> ran.add(-1));
        loop.advance(0);

        assertThat(ran)
                .hasSize(LoopCallQueue.MAX_BATCH + 2)
                .endsWith(LoopCallQueue.MAX_BATCH - 1, -1, LoopCallQueue.MAX_BATCH);
        assertThat(ran.subList(0, LoopCallQueue.MAX_BATCH)).isSorted();
    }

    @Test
    void slowTasksYieldTheLoopSooner() {
        List<Integer> ran = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            int number = i;
            requests.post(() -> {
                ran.add(number);
                loop.pass(1);
            });
        }
        loop.execute(() -> ran.add(-1));
        loop.advance(100);

        assertThat(ran).hasSize(21).startsWith(0, -1, 1);
    }
}
