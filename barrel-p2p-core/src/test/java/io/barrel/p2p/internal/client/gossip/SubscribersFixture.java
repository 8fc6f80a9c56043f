package io.barrel.p2p.internal.client.gossip;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.gossip.GossipListener;
import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** For tests of {@link Subscribers}, whose tasks run when the test says so. */
abstract class SubscribersFixture {

    static final GossipListener NO_OP_LISTENER = broadcast -> {};

    final LongAdder lost = new LongAdder();
    final ManualTasks tasks = new ManualTasks();
    final RecordingListener recorder = new RecordingListener();
    final MemoryBudget memory = new MemoryBudget(100_000, "the memory of the test is taken already");
    long delivered;
    long now;

    final Subscribers subscribers(GossipConfig config) {
        Subscribers subscribers =
                new Subscribers(config, lost, () -> now, memory, new FailureReporter(new Problems(() -> 0)));
        subscribers.runOn(tasks);
        return subscribers;
    }

    final Subscribers recorded(GossipConfig config) {
        Subscribers subscribers = subscribers(config);
        subscribers.subscribe("t", recorder);
        return subscribers;
    }

    final void deliver(Subscribers subscribers, String... payloads) {
        for (String payload : payloads) {
            deliver(subscribers, broadcast("t", payload));
        }
    }

    final void deliver(Subscribers subscribers, Broadcast broadcast) {
        subscribers.deliver(PlumtreeFixture.id(delivered++), broadcast);
    }

    static Broadcast broadcast(String topic, String payload) {
        return new Broadcast(topic, PlumtreeFixture.SELF, PlumtreeFixture.bytes(payload), Map.of());
    }
}
