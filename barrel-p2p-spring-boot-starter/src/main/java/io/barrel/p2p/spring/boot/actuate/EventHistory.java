package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.client.InternalSubscriber;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/**
 * The last events of a node. The oldest of the most frequent type are evicted first, so that a flood of one type leaves
 * the others. They are kept as long as the application runs, also when the node is restarted. The
 * {@code -subscribers} thread records them and any thread reads them, under the monitor of their deque.
 */
@RegisterReflectionForBinding(EventsDescriptor.class)
final class EventHistory implements EndpointContributor, AutoCloseable {

    static final int CAPACITY = 200;

    private final Clock clock;
    private final Deque<Entry> newestFirst = new ArrayDeque<>(CAPACITY);
    private final Subscription subscription;
    private long total;

    private record Entry(long sequence, Instant at, NodeEvent event) {}

    /** Starts to record the events of a node. */
    EventHistory(BarrelP2p node) {
        this(node, Clock.systemUTC());
    }

    EventHistory(BarrelP2p node, Clock clock) {
        this.clock = clock;
        InternalSubscriber<NodeEvent> recorder = this::record;
        this.subscription = node.subscribe(NodeEvent.class, recorder);
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.sectionByCaller("events", call -> events(call.seesData()));
    }

    EventsDescriptor events(boolean seesData) {
        synchronized (newestFirst) {
            return new EventsDescriptor(
                    newestFirst.stream()
                            .map(entry ->
                                    EventsDescriptor.Event.of(entry.sequence(), entry.at(), entry.event(), seesData))
                            .toList(),
                    total);
        }
    }

    /** Stops recording. */
    @Override
    public void close() {
        subscription.close();
    }

    private void record(NodeEvent event) {
        synchronized (newestFirst) {
            newestFirst.addFirst(new Entry(++total, clock.instant(), event));
            if (newestFirst.size() > CAPACITY) {
                removeOldest(mostFrequentType());
            }
        }
    }

    private String mostFrequentType() {
        Map<String, Integer> counts = new HashMap<>();
        String mostFrequent = newestFirst.getLast().event().word();
        for (Iterator<Entry> oldestFirst = newestFirst.descendingIterator(); oldestFirst.hasNext(); ) {
            String type = oldestFirst.next().event().word();
            if (counts.merge(type, 1, Integer::sum) > counts.getOrDefault(mostFrequent, 0)) {
                mostFrequent = type;
            }
        }
        return mostFrequent;
    }

    private void removeOldest(String type) {
        Iterator<Entry> oldestFirst = newestFirst.descendingIterator();
        while (oldestFirst.hasNext()) {
            if (oldestFirst.next().event().word().equals(type)) {
                oldestFirst.remove();
                return;
            }
        }
    }
}
