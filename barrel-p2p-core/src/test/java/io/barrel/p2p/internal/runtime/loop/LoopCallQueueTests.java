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

    private CompletableFuture<String> ask(int size) {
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
        CompletableFuture<String> answer = ask(1);
        loop.advance(0);
        begun.get(0).complete("yes");
        assertThat(answer).isNotDone();

        threads.runAll();

        assertThat(answer).isCompletedWithValue("yes");
    }

    @Test
    void whatIsInFlightIsBoundedByNumberAndByBytesUntilItIsComplete() {
        CompletableFuture<String> large = ask(100);
        failsWith(ask(1), "100 bytes of questions are under way already");
        CompletableFuture<String> empty = ask(0);
        failsWith(ask(0), "2 questions are under way already");

        loop.advance(0);
        begun.forEach(request -> request.complete("yes"));
        threads.runAll();

        assertThat(large).isCompleted();
        assertThat(empty).isCompleted();
        assertThat(limit.inFlight()).isZero();
        assertThat(ask(100)).isNotDone();
    }

    @Test
    void callerMaySubmitAgainAsSoonAsItsFutureCompletes() {
        CompletableFuture<Boolean> refused = ask(100).thenApply(answer -> ask(100).isDone());
        loop.advance(0);
        begun.get(0).complete("yes");
        threads.runAll();

        assertThat(refused).isCompletedWithValue(false);
    }

    @Test
    void taskThatFailsFailsItsRequest() {
        CompletableFuture<String> answer = requests.submit(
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

        failsWith(answer, "from the test");
    }

    @Test
    void outOfMemoryInATaskReachesTheLoop() {
        CompletableFuture<String> answer = requests.submit(
                limit,
                0,
                LoopCall.Task.of(
                        request -> {
                            throw new OutOfMemoryError("from the test");
                        },
                        IllegalStateException::new,
                        IllegalStateException::new));
        CompletableFuture<String> next = ask(1);

        assertThatThrownBy(() -> loop.advance(0)).isInstanceOf(OutOfMemoryError.class);

        loop.advance(0);
        begun.get(0).complete("yes");
        threads.runAll();
        assertThat(answer).isCompletedExceptionally();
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
        CompletableFuture<String> answer = ask(1);
        loop.advance(0);
        threads.withoutMemory = true;
        begun.get(0).complete("yes");
        threads.withoutMemory = false;

        loop.advance(10);
        threads.runAll();

        assertThat(answer).isCompletedWithValue("yes");
    }

    @Test
    void futureCompletesWhenTheNodeStopsIfThereIsNoMemoryForAThreadUntilThen() {
        CompletableFuture<String> answer = ask(1);
        loop.advance(0);
        threads.withoutMemory = true;
        begun.get(0).complete("yes");
        loop.advance(10);
        assertThat(answer).isNotDone();

        loop.end();
        completions.finish();

        assertThat(answer).isCompletedWithValue("yes");
    }

    @Test
    void nothingIsKeptOfWhatWasCancelled() {
        CompletableFuture<String> answer = ask(1);
        loop.advance(0);
        answer.cancel(false);
        loop.advance(0);

        assertThat(cancelled).hasSize(1);
        assertThat(begun.get(0).isDone()).isTrue();
        assertThat(limit.inFlight()).isZero();
        requests.close();
        begun.get(0).complete("too late");
        threads.runAll();
        assertThat(answer).isCancelled();
    }

    @Test
    void detachedRequestGoesOnWithoutItsFuture() {
        detached = true;
        CompletableFuture<String> answer = ask(1);
        loop.advance(0);
        answer.cancel(false);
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
        List<CompletableFuture<String>> answers = List.of(ask(101), ask(1));
        requests.close();
        threads.runAll();
        assertThat(answers)
                .allSatisfy(answer -> assertThat(answer.handle((value, failure) -> failure))
                        .isCompletedWithValueMatching(failure -> failure instanceof CompletionException
                                && failure.getCause() instanceof IllegalStateException));
    }

    @Test
    void everyFutureCompletesWhenTheNodeStops() {
        CompletableFuture<String> hasBegun = ask(1);
        loop.advance(0);
        CompletableFuture<String> waits = ask(1);
        requests.close();
        threads.runAll();
        CompletableFuture<String> late = ask(1);
        threads.runAll();

        assertThat(List.of(hasBegun, waits, late)).allSatisfy(future -> failsWith(future, "stopped"));
        assertThat(begun).hasSize(1);
    }

    @Test
    void loopThatHasEndedFailsWhatComes() {
        loop.end();
        CompletableFuture<String> late = ask(1);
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
