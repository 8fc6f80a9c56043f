package io.barrel.p2p.internal.runtime.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.NodeJoined;
import io.barrel.p2p.internal.base.concurrent.ApplicationExecutor;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.InternalSubscriber;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventDispatcherTests {

    private final List<Consumer<? super NodeEvent>> listeners = new CopyOnWriteArrayList<>();
    private final List<NodeEvent> seen = new CopyOnWriteArrayList<>();
    private final LongAdder dropped = new LongAdder();
    private final EventDispatcher dispatcher = new EventDispatcher(
            new QuicRuntime().executor("test-subscribers", 1, 2 * EventDispatcher.CAPACITY, null),
            new ApplicationExecutor(new QuicRuntime().executor("test-events", 1, EventDispatcher.CAPACITY, null), 1),
            listeners,
            dropped,
            new Problems(() -> 0));

    @AfterEach
    void close() {
        dispatcher.close(1_000);
    }

    @Test
    void throwingListenerStopsNeitherTheOthersNorWhatFollows() {
        listeners.add(event -> {
            throw new IllegalStateException("listener's own fault");
        });
        listeners.add(seen::add);

        dispatcher.publish(event(1));
        dispatcher.publish(event(2));

        await().untilAsserted(() -> assertThat(seen).containsExactly(event(1), event(2)));
    }

    @Test
    void interruptOfAListenerDoesNotReachTheNext() {
        List<Boolean> interrupted = new CopyOnWriteArrayList<>();
        listeners.add(event -> Thread.currentThread().interrupt());
        listeners.add(event -> interrupted.add(Thread.currentThread().isInterrupted()));

        dispatcher.publish(event(1));

        await().until(() -> !interrupted.isEmpty());
        assertThat(interrupted).containsExactly(false);
    }

    @Test
    void eventThatOverflowsTheQueueIsDroppedAndCounted() {
        CountDownLatch stuck = new CountDownLatch(1);
        CountDownLatch entered = new CountDownLatch(1);
        listeners.add(event -> {
            entered.countDown();
            awaitLatch(stuck);
        });
        dispatcher.publish(event(0));
        awaitLatch(entered);

        for (int i = 0; i < EventDispatcher.CAPACITY + 7; i++) {
            dispatcher.publish(event(1));
        }

        await().untilAsserted(() -> assertThat(dropped.sum()).isEqualTo(7));
        stuck.countDown();
    }

    @Test
    void internalSubscriberGetsAnEventFirstAndDoesNotWaitForListeners() {
        CountDownLatch stuck = new CountDownLatch(1);
        List<Boolean> seenBefore = new CopyOnWriteArrayList<>();
        listeners.add(event -> {
            seenBefore.add(seen.contains(event));
            awaitLatch(stuck);
        });
        listeners.add((InternalSubscriber<NodeEvent>) seen::add);

        dispatcher.publish(event(1));
        dispatcher.publish(event(2));

        await().until(() -> seen.size() == 2 && !seenBefore.isEmpty());
        assertThat(seenBefore).containsExactly(true);
        stuck.countDown();
    }

    @Test
    void closeDeliversWhatIsQueued() {
        listeners.add(seen::add);
        for (int i = 0; i < 100; i++) {
            dispatcher.publish(event(i));
        }

        dispatcher.close(60_000);

        assertThat(seen).hasSize(100);
    }

    private static NodeEvent event(int number) {
        return new NodeJoined(NodeId.of("n" + number + "@test"));
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
