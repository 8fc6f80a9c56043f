package io.barrel.p2p.internal.runtime.delivery;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.runtime.loop.CompletionBatcher;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.loop.ManualExecutor;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class BroadcastQueueTests {

    private final TestLoop loop = new TestLoop();
    private final List<String> published = new ArrayList<>();
    private final ManualExecutor threads = new ManualExecutor();
    private final MemoryBudget memory = new MemoryBudget(32 << 20, "the test's memory is taken already");
    private boolean congested;
    private final LoopCallQueue requests = new LoopCallQueue(loop, new CompletionBatcher(threads, loop));
    private final BroadcastQueue publications = new BroadcastQueue(
            NodeId.of("a@test"),
            loop,
            requests,
            () -> congested,
            this::broadcast,
            memory,
            new FailureReporter(new Problems(() -> 0)));

    private void broadcast(NodeInput.Publish broadcast) {
        if (broadcast.topic().equals("defect")) {
            throw new IllegalStateException("from the test");
        }
        published.add(broadcast.topic());
        congested |= broadcast.topic().equals("congests");
    }

    private void run(long passed) {
        loop.run(passed);
        threads.runAll();
    }

    /** Runs submitted tasks when the test triggers them. */
    private static final class TestLoop implements Loop {

        private final Deque<Runnable> tasks = new ArrayDeque<>();
        private final Deque<Runnable> timers = new ArrayDeque<>();
        private long now;
        private boolean ended;

        /** Runs once, when a call has been queued and its caller has not returned yet. */
        private Runnable afterQueueing = () -> {};

        @Override
        public <T> CompletableFuture<T> awaitable(CompletableFuture<T> future) {
            Runnable once = afterQueueing;
            afterQueueing = () -> {};
            once.run();
            return future;
        }

        @Override
        public boolean inLoop() {
            return true;
        }

        @Override
        public long now() {
            return now;
        }

        @Override
        public Cancellable schedule(Runnable task, long delayMillis) {
            timers.add(task);
            return () -> timers.remove(task);
        }

        @Override
        public void execute(Runnable task) {
            if (ended) {
                throw new RejectedExecutionException("ended");
            }
            tasks.add(task);
        }

        void run(long passed) {
            now += passed;
            runTasks();
            for (int due = timers.size(); due > 0; due--) {
                timers.remove().run();
            }
            runTasks();
        }

        private void runTasks() {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }
    }

    private CompletableFuture<Void> publish(String topic, int bytes) {
        return publications
                .add(new NodeInput.Publish(topic, ByteBuffer.allocate(bytes), Map.of()))
                .toCompletableFuture();
    }

    @Test
    void broadcastsLeaveInOrderAndTheirFuturesComplete() {
        CompletableFuture<Void> one = publish("one", 1);
        CompletableFuture<Void> two = publish("two", 1);
        assertThat(one).isNotDone();
        run(0);

        assertThat(published).containsExactly("one", "two");
        assertThat(one).isCompleted();
        assertThat(two).isCompleted();
    }

    @Test
    void futureCompletesOffTheLoopBecauseDependentStagesMayBlock() {
        CompletableFuture<Void> done = publish("one", 1);
        loop.run(0);
        assertThat(published).containsExactly("one");
        assertThat(done).isNotDone();
        threads.runAll();

        assertThat(done).isCompleted();
    }

    @Test
    void broadcastThatCannotBeMadeFailsItsFutureAndDelaysNoOther() {
        CompletableFuture<Void> failed = publish("defect", 1);
        CompletableFuture<Void> behind = publish("behind", 1);
        run(0);

        assertThat(failed)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(IllegalStateException.class);
        assertThat(behind).isCompleted();
        assertThat(published).containsExactly("behind");
    }

    @Test
    void publisherWaitsForASlowNeighbourUpToASecond() {
        congested = true;
        CompletableFuture<Void> waiting = publish("one", 1);
        run(0);
        run(999);
        assertThat(waiting).isNotDone();
        run(1);

        assertThat(waiting).isCompleted();
        assertThat(published).containsExactly("one");
    }

    @Test
    void neighbourThatReadsAgainDrainsTheQueue() {
        congested = true;
        CompletableFuture<Void> waiting = publish("one", 1);
        run(10);
        congested = false;
        run(5);

        assertThat(waiting).isCompleted();
    }

    @Test
    void neighbourThatKeepsReadingPacesABurstForMoreThanASecond() {
        congested = true;
        List<CompletableFuture<Void>> burst = List.of(publish("congests", 1), publish("two", 1));
        run(0);
        congested = false;
        run(900);
        run(900);
        assertThat(burst).map(CompletableFuture::isDone).containsExactly(true, false);
    }

    @Test
    void leaveWaitsForWhatIsQueued() {
        congested = true;
        assertThat(publish("one", 1)).isNotDone();
        assertThat(publications.whenDrained().thenRun(() -> published.add("leave")))
                .isNotDone();
        run(0);
        congested = false;
        run(5);
        assertThat(published).containsExactly("one", "leave");
    }

    @Test
    void leaveWaitsForABroadcastWhosePublisherOvertookAnother() {
        loop.afterQueueing = () -> assertThat(
                        CompletableFuture.supplyAsync(() -> publish("two", 1).isDone()))
                .succeedsWithin(AWAIT_TIMEOUT);
        assertThat(publish("congests", 1)).isNotDone();
        CompletableFuture<Void> left = publications.whenDrained().thenRun(() -> published.add("leave"));
        run(0);
        congested = false;
        run(5);

        assertThat(left).isCompleted();
        assertThat(published).containsExactly("congests", "two", "leave");
    }

    @Test
    void leaveWaitsForEarlierBroadcastsIfTheLastIsCancelled() {
        congested = true;
        assertThat(publish("one", 1)).isNotDone();
        publish("two", 1).cancel(true);
        CompletableFuture<Void> left = publications.whenDrained().thenRun(() -> published.add("leave"));
        run(0);
        congested = false;
        run(5);

        assertThat(left).isCompleted();
        assertThat(published).containsExactly("one", "leave");
    }

    @Test
    void leaveDoesNotWaitForCongestionAfterTheLastBroadcast() {
        assertThat(publish("congests", 1)).isNotDone();
        CompletableFuture<Void> drained = publications.whenDrained();
        run(0);

        assertThat(drained).isCompleted();
    }

    @Test
    void leaveDoesNotWaitForACallbackOfTheLastBroadcast() {
        CompletableFuture<Void> last = publish("one", 1);
        CompletableFuture<Void> drained = publications.whenDrained();
        CompletableFuture<Boolean> drainedDuringCallback = last.thenApply(done -> {
            // The other threads of the pool go on while this callback blocks.
            threads.runAll();
            return drained.isDone();
        });
        run(0);

        assertThat(drainedDuringCallback).isCompletedWithValue(true);
    }

    @Test
    void tinyBroadcastsCountWithTheirOverhead() {
        congested = true;
        for (int i = 0; i < (17 << 20) / 513; i++) {
            assertThat(publish("topic", 1)).isNotDone();
        }

        assertThat(publish("topic", 1))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(GossipException.class)
                .withMessageContaining("a@test");
    }

    @Test
    void queueIsBoundedByBytes() {
        congested = true;
        for (int i = 0; i < 16; i++) {
            assertThat(publish("topic", 1 << 20)).isNotDone();
        }

        assertThat(publish("topic", 1 << 20)).isCompletedExceptionally();
        run(0);
        run(1_000);
        assertThat(publish("topic", 1 << 20)).isNotDone();
    }

    @Test
    void queuedBroadcastsFailWhenTheNodeStops() {
        congested = true;
        CompletableFuture<Void> waiting = publish("one", 1);
        CompletableFuture<Void> drained = publications.whenDrained();
        run(0);
        requests.close();
        CompletableFuture<Void> late = publish("two", 1);
        threads.runAll();

        assertThat(waiting).isCompletedExceptionally();
        assertThat(drained).isCompleted();
        assertThat(late).isCompletedExceptionally();
        run(5);
        assertThat(published).isEmpty();
    }

    @Test
    void loopThatHasEndedFailsTheFuture() {
        loop.ended = true;
        CompletableFuture<Void> late = publish("one", 1);
        threads.runAll();

        assertThat(late).isCompletedExceptionally();
    }
}
