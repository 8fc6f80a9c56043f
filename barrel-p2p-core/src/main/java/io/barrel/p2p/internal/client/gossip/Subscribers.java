package io.barrel.p2p.internal.client.gossip;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.gossip.GossipListener;
import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * The subscribers of each topic. Kept over restarts of the node, each of which has its own executor.
 *
 * <p>Any thread may call it, and listeners are called on that executor only. The subscribers are in concurrent
 * collections, and the set of delivered broadcasts is its own lock.
 */
public final class Subscribers {

    /** Broadcasts that a restarted node recognizes: twice as many as its new neighbours announce to it. */
    static final int MAX_DELIVERED_IDS = 32_768;

    private final GossipConfig config;
    private final LongAdder lost;
    private final LongSupplier clock;
    private final MemoryBudget memory;
    private final FailureReporter failures;
    private final Map<String, List<Subscriber>> byTopic = new ConcurrentHashMap<>();
    /** The newest broadcasts that were delivered. The machine, which recognizes copies, forgets them at a restart. */
    private final Set<MessageId> delivered = Collections.newSetFromMap(new LruMap<>(MAX_DELIVERED_IDS));

    private volatile ListenerScheduler scheduler = new ListenerScheduler(task -> {});

    /**
     * Creates a registry without subscribers.
     *
     * @param config bounds of the queues
     * @param lost counts broadcasts that a subscriber was too slow for
     * @param clock milliseconds, to detect slow listeners
     * @param memory for broadcasts that wait for subscribers
     */
    public Subscribers(
            GossipConfig config, LongAdder lost, LongSupplier clock, MemoryBudget memory, FailureReporter failures) {
        this.config = config;
        this.lost = lost;
        this.clock = clock;
        this.memory = memory;
        this.failures = failures;
    }

    /**
     * Runs listeners on that executor from now on, each in one task at a time. What waited for a thread of the former
     * one, which may have been shut down, runs on the new one.
     */
    public void runOn(Executor newExecutor) {
        scheduler = new ListenerScheduler(newExecutor);
        byTopic.values().forEach(subscribers -> subscribers.forEach(Subscriber::restart));
    }

    /** As {@link Gossip#subscribe}. */
    public Subscription subscribe(String topic, GossipListener listener) {
        Topics.requireUserTopic(topic);
        Subscriber subscriber = new Subscriber(topic, listener, config, lost, clock, () -> scheduler, failures);
        // Inside the lock of the map: the last subscription of the topic may end at the same time and remove the list.
        byTopic.compute(topic, (key, others) -> {
            List<Subscriber> subscribers = others == null ? new CopyOnWriteArrayList<>() : others;
            subscribers.add(subscriber);
            return subscribers;
        });
        return () -> {
            subscriber.close();
            byTopic.computeIfPresent(topic, (key, subscribers) -> {
                subscribers.remove(subscriber);
                return subscribers.isEmpty() ? null : subscribers;
            });
        };
    }

    /** Queues a broadcast for each subscriber of its topic, unless it was delivered before. Never blocks. */
    public void deliver(MessageId id, Broadcast broadcast) {
        List<Subscriber> subscribers = byTopic.getOrDefault(broadcast.topic(), List.of());
        if (!subscribers.isEmpty() && isNew(id)) {
            SharedBroadcast offer = new SharedBroadcast(broadcast, memory);
            subscribers.forEach(subscriber -> subscriber.offer(offer));
            trimToMemory();
        }
    }

    /** The longest queues give way, so that a blocked listener cannot keep the memory that others need for a burst. */
    private void trimToMemory() {
        while (memory.used() > memory.max()) {
            List<Subscriber> all =
                    byTopic.values().stream().flatMap(List::stream).toList();
            long longest = all.stream().mapToLong(Subscriber::backlog).max().orElse(0);
            if (longest == 0) {
                return;
            }
            // By more than is needed, so that not every broadcast causes this search.
            String reason = "A listener is too slow: " + memory.exhaustedMessage();
            all.forEach(subscriber -> subscriber.trim(longest - longest / 32, reason));
        }
    }

    private boolean isNew(MessageId id) {
        synchronized (delivered) {
            return delivered.add(id);
        }
    }
}
