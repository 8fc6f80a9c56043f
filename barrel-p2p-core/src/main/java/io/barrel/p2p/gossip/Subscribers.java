package io.barrel.p2p.gossip;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.memory.Budget;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * The subscribers of each topic. Kept over restarts of the node, each of which has its own executor. Any thread; listeners
 * are called on that executor only.
 */
public final class Subscribers {

    /** Broadcasts that a restarted node recognizes: many times as many as its new neighbours announce to it. */
    static final int REMEMBERED = 16 * GossipMessage.MAX_IDS;

    private final GossipConfig config;
    private final LongAdder lost;
    private final LongSupplier clock;
    private final Budget memory;
    private final Map<String, List<Subscriber>> byTopic = new ConcurrentHashMap<>();
    /** The newest broadcasts that were delivered. The machine, which recognizes copies, forgets them at a restart. */
    private final Set<MessageId> delivered = new LinkedHashSet<>();

    private volatile ListenerTurns turns = new ListenerTurns(task -> {});

    /**
     * Creates it without subscribers.
     *
     * @param config bounds of the queues
     * @param lost counts broadcasts that a subscriber was too slow for
     * @param clock milliseconds, to detect slow listeners
     * @param memory for broadcasts that wait for subscribers
     */
    public Subscribers(GossipConfig config, LongAdder lost, LongSupplier clock, Budget memory) {
        this.config = config;
        this.lost = lost;
        this.clock = clock;
        this.memory = memory;
    }

    /**
     * Runs listeners on that executor from now on, each in one task at a time. What waited for a thread of the former one,
     * which may have been shut down, runs on the new one.
     */
    public void runOn(Executor newExecutor) {
        turns = new ListenerTurns(newExecutor);
        byTopic.values().forEach(subscribers -> subscribers.forEach(Subscriber::restart));
    }

    /** As {@link Gossip#subscribe}. */
    public Subscription subscribe(String topic, GossipListener listener) {
        Topics.requireUserTopic(topic);
        Subscriber subscriber = new Subscriber(topic, listener, config, lost, clock, () -> turns, memory);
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
            Offer offer = new Offer(broadcast, memory);
            subscribers.forEach(subscriber -> subscriber.offer(offer));
        }
    }

    private boolean isNew(MessageId id) {
        synchronized (delivered) {
            boolean added = delivered.add(id);
            if (delivered.size() > REMEMBERED) {
                delivered.remove(delivered.iterator().next());
            }
            return added;
        }
    }
}
