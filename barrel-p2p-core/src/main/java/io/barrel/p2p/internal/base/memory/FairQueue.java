package io.barrel.p2p.internal.base.memory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A queue that serves the owners of its elements round-robin: however many elements one owner has, the first of another
 * waits for only one of them. FIFO for each owner. Any thread may call it; its monitor guards the elements.
 */
public final class FairQueue<T> {

    private final Function<T, Object> owner;
    private final Map<Object, Deque<T>> byOwner = new HashMap<>();

    /** The queues of the owners that have elements, in round-robin order. */
    private final Deque<Deque<T>> rotation = new ArrayDeque<>();

    private volatile boolean empty = true;

    /** An empty queue, with the function that returns the owner of an element. */
    public FairQueue(Function<T, Object> owner) {
        this.owner = owner;
    }

    /** Whether nothing waits. Takes no lock. */
    public boolean isEmpty() {
        return empty;
    }

    /** Adds an element behind the others of its owner. */
    public synchronized void add(T element) {
        Deque<T> queue = byOwner.computeIfAbsent(owner.apply(element), first -> new ArrayDeque<>(1));
        if (queue.isEmpty()) {
            rotation.add(queue);
        }
        queue.add(element);
        empty = false;
    }

    /** Removes the next element in round-robin order; null if there is none. */
    public synchronized @Nullable T poll() {
        Deque<T> queue = rotation.poll();
        if (queue == null) {
            return null;
        }
        T next = queue.remove();
        if (queue.isEmpty()) {
            removeOwner(next);
        } else {
            rotation.add(queue);
        }
        return next;
    }

    /** Removes an element that matches, out of order; null if there is none. */
    public synchronized @Nullable T poll(Predicate<T> wanted) {
        T found = rotation.stream()
                .flatMap(Deque::stream)
                .filter(wanted)
                .findFirst()
                .orElse(null);
        return found != null && remove(found) ? found : null;
    }

    /** The elements, in no order. */
    public synchronized List<T> elements() {
        return rotation.stream().flatMap(Deque::stream).toList();
    }

    /** Removes an element; false if it is not there. */
    public synchronized boolean remove(T element) {
        Deque<T> queue = byOwner.get(owner.apply(element));
        if (queue == null || !queue.removeLastOccurrence(element)) {
            return false;
        }
        if (queue.isEmpty()) {
            rotation.removeLastOccurrence(queue);
            removeOwner(element);
        }
        return true;
    }

    private void removeOwner(T last) {
        byOwner.remove(owner.apply(last));
        empty = rotation.isEmpty();
    }
}
