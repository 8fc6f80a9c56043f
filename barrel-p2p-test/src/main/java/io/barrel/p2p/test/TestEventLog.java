package io.barrel.p2p.test;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * The events that the nodes of a cluster published, newest last; only the last 100,000 are kept. Safe for use by any
 * thread.
 */
final class TestEventLog {

    private static final int CAPACITY = 100_000;

    private final Supplier<Duration> time;
    private final Deque<Entry> events = new ArrayDeque<>();

    TestEventLog(Supplier<Duration> time) {
        this.time = time;
    }

    private record Entry(Duration at, NodeId node, NodeEvent event) {}

    synchronized void add(NodeId node, NodeEvent event) {
        if (events.size() == CAPACITY) {
            events.removeFirst();
        }
        events.add(new Entry(time.get(), node, event));
    }

    synchronized List<ClusterEvent> all() {
        return events.stream()
                .filter(entry -> entry.event() instanceof P2pEvent)
                .map(entry -> new ClusterEvent(entry.at(), entry.node(), (P2pEvent) entry.event()))
                .toList();
    }

    synchronized <E extends NodeEvent> List<E> of(NodeId node, Class<E> type) {
        return events.stream()
                .filter(entry -> entry.node().equals(node))
                .map(Entry::event)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    synchronized void clear() {
        events.clear();
    }
}
