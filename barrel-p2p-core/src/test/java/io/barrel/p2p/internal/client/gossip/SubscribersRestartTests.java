package io.barrel.p2p.internal.client.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** Subscribers outlive the executors of the node, one for each of its runs. */
class SubscribersRestartTests {

    private final LongAdder lost = new LongAdder();
    private final ManualTasks tasks = new ManualTasks();
    private final ManualTasks next = new ManualTasks();
    private final RecordingListener recorder = new RecordingListener();
    private final Subscribers subscribers = new Subscribers(
            GossipConfig.DEFAULT,
            lost,
            () -> 0,
            new NodeMemory(Long.MAX_VALUE, Long.MAX_VALUE).listenerQueues(),
            new FailureReporter(new Problems(() -> 0)));

    private void deliver(long id, String payload) {
        subscribers.deliver(
                PlumtreeFixture.id(id),
                new Broadcast("t", PlumtreeFixture.SELF, PlumtreeFixture.bytes(payload), Map.of()));
    }

    private void subscribe() {
        subscribers.runOn(tasks);
        subscribers.subscribe("t", recorder);
    }

    @Test
    void taskThatAnExecutorDroppedRunsOnTheNext() {
        subscribe();
        deliver(1, "a");
        Runnable dropped = tasks.waiting.remove();
        subscribers.runOn(next);
        deliver(2, "b");
        assertThat(tasks.waiting).isEmpty();
        // Dropped or only late: it must not call the listener beside the new task.
        dropped.run();
        assertThat(recorder.events).isEmpty();
        next.runAll();
        assertThat(recorder.events).containsExactly("a", "b");
        deliver(3, "c");
        next.runAll();
        assertThat(recorder.events).containsExactly("a", "b", "c");
    }

    @Test
    void callThatOutlivesItsExecutorIsNotJoinedByAnother() {
        subscribers.runOn(tasks);
        subscribers.subscribe("t", broadcast -> {
            recorder.onBroadcast(broadcast);
            subscribers.runOn(next);
            assertThat(next.waiting).isEmpty();
        });
        deliver(1, "a");
        tasks.runAll();
        deliver(2, "b");
        assertThat(tasks.waiting).isEmpty();
        next.runAll();
        assertThat(recorder.events).containsExactly("a", "b");
    }

    @Test
    void broadcastsBeforeThereIsAnExecutorWait() {
        subscribers.subscribe("t", recorder);
        deliver(1, "early");
        subscribers.runOn(tasks);
        tasks.runAll();
        assertThat(recorder.events).containsExactly("early");
    }

    /** The machine of the node forgot it, and new neighbours announce what came in the last seconds. */
    @Test
    void copyThatComesAfterARestartIsNotDeliveredAgain() {
        subscribe();
        deliver(1, "a");
        tasks.runAll();
        subscribers.runOn(next);
        deliver(1, "a");
        deliver(2, "b");
        next.runAll();
        assertThat(recorder.events).containsExactly("a", "b");
    }

    @Test
    void undeliveredBroadcastIsDeliveredWhenItArrivesAgain() {
        subscribers.runOn(tasks);
        deliver(1, "a");
        subscribe();
        deliver(1, "a");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("a");
    }

    @Test
    void onlyTheNewestAreDeduplicated() {
        subscribe();
        for (int i = 0; i <= Subscribers.MAX_DELIVERED_IDS; i++) {
            deliver(i, "b" + i);
            tasks.runAll();
        }
        recorder.events.clear();
        deliver(1, "known");
        deliver(0, "forgotten");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("forgotten");
    }

    @Test
    void lossOfAStoppedNodeIsReportedWhenItStartsAgain() {
        subscribe();
        tasks.refuses = true;
        deliver(1, "a");
        deliver(2, "b");
        assertThat(lost.sum()).isEqualTo(2);
        subscribers.runOn(next);
        next.runAll();
        assertThat(recorder.events).containsExactly("t lost 2");
    }
}
