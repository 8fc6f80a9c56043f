package io.barrel.p2p.memory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A queue that serves the owners of its elements round-robin: however many elements one owner has, the first of
 * another waits for only one of them. FIFO for each owner. Any thread.
 */
public final class FairQueue<T> {

    private final Function<T, Object> owner;
    private final Map<Object, Deque<T>> byOwner = new HashMap<>();

    /** The queues of the owners that have elements, in round-robin order. */
    private final Deque<Deque<T>> turns = new ArrayDeque<>();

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
        Deque<T> own = byOwner.computeIfAbsent(owner.apply(element), first -> new ArrayDeque<>(1));
        if (own.isEmpty()) {
            turns.add(own);
        }
        own.add(element);
        empty = false;
    }

    /** Removes the next element in round-robin order; null if there is none. */
    public synchronized @Nullable T poll() {
        Deque<T> own = turns.poll();
        if (own == null) {
            return null;
        }
        T next = own.remove();
        if (own.isEmpty()) {
            forget(next);
        } else {
            turns.add(own);
        }
        return next;
    }

    /** Removes an element that matches, out of order; null if there is none. */
    public synchronized @Nullable T poll(Predicate<T> wanted) {
        T found =
                turns.stream().flatMap(Deque::stream).filter(wanted).findFirst().orElse(null);
        return found != null && remove(found) ? found : null;
    }

    /** Removes an element; false if it is not there. */
    public synchronized boolean remove(T element) {
        Deque<T> own = byOwner.get(owner.apply(element));
        if (own == null || !own.removeLastOccurrence(element)) {
            return false;
        }
        if (own.isEmpty()) {
            turns.removeLastOccurrence(own);
            forget(element);
        }
        return true;
    }

    private void forget(T last) {
        byOwner.remove(owner.apply(last));
        empty = turns.isEmpty();
    }
}
