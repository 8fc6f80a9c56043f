package io.barrel.p2p.gossip;

import io.barrel.p2p.memory.Budget;
import java.util.concurrent.atomic.LongAdder;

/** For tests of {@link Subscribers}, whose tasks run when the test says so. */
abstract class SubscribersTest {

    static final GossipListener DEAF = broadcast -> {};

    final LongAdder lost = new LongAdder();
    final ManualTasks tasks = new ManualTasks();
    final RecordingListener recorder = new RecordingListener();
    final Budget memory = new Budget(100_000, "the memory of the test is taken already");
    long delivered;
    long now;

    final Subscribers subscribers(GossipConfig config) {
        Subscribers subscribers = new Subscribers(config, lost, () -> now, memory);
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
        subscribers.deliver(GossipMachine.id(delivered++), broadcast);
    }

    static Broadcast broadcast(String topic, String payload) {
        return new Broadcast(topic, GossipMachine.SELF, GossipMachine.bytes(payload));
    }
}
