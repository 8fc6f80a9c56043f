package io.barrel.p2p.sample;

import io.barrel.p2p.event.NodeEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Keeps the last events of this node, and counts other changes of the board's data. Any thread can read them or wait
 * for new ones. Recording an event never waits for a reader.
 */
@Component
final class EventFeed {

    static final int CAPACITY = 200;

    private final Lock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<BoardEvent> events = new ArrayDeque<>(CAPACITY);
    private long last;
    private long touches;
    private boolean closed;

    @EventListener
    void record(NodeEvent event) {
        lock.lock();
        try {
            if (events.size() == CAPACITY) {
                events.removeFirst();
            }
            events.addLast(BoardEvent.of(event, ++last, Instant.now()));
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Records that other data of the board has changed. */
    void touch() {
        lock.lock();
        try {
            touches++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** How often other data has changed. */
    long touches() {
        lock.lock();
        try {
            return touches;
        } finally {
            lock.unlock();
        }
    }

    /** The events that are kept, oldest first. */
    List<BoardEvent> recent() {
        return after(0);
    }

    /** The number of the latest event, 0 before the first. */
    long last() {
        lock.lock();
        try {
            return last;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the kept events after a number, oldest first, and the count of other changes. Waits while there is no
     * such event and the count is still the given one. Returns no events on timeout or if the feed is closed.
     */
    News await(long sequence, long touched, Duration atMost) throws InterruptedException {
        long nanos = atMost.toNanos();
        lock.lock();
        try {
            while (last <= sequence && touches == touched && !closed && nanos > 0) {
                nanos = changed.awaitNanos(nanos);
            }
            return new News(after(sequence), touches);
        } finally {
            lock.unlock();
        }
    }

    boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    /** Wakes all waiting threads. From then on no call waits. */
    void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * What has changed for a reader.
     *
     * @param events new ones, oldest first
     * @param touches how often other data has changed
     */
    record News(List<BoardEvent> events, long touches) {}

    private List<BoardEvent> after(long sequence) {
        lock.lock();
        try {
            return events.stream().filter(event -> event.sequence() > sequence).toList();
        } finally {
            lock.unlock();
        }
    }
}
