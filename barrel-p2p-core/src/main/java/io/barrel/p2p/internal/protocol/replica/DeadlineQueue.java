package io.barrel.p2p.internal.protocol.replica;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A priority queue of distinct items by deadline, in milliseconds of one clock. Not thread-safe. */
public final class DeadlineQueue<T> {

    private final Map<T, Item<T>> items = new HashMap<>();
    private final TreeSet<Item<T>> order;

    private record Item<T>(long at, T value) {}

    /**
     * Creates an empty queue. The comparator orders items with the same deadline; it must distinguish all items.
     */
    public DeadlineQueue(Comparator<? super T> order) {
        this.order = new TreeSet<>(Comparator.<Item<T>>comparingLong(Item::at).thenComparing(Item::value, order));
    }

    /** Adds an item, unless it has an earlier deadline already. */
    public void add(T value, long at) {
        Item<T> before = items.get(value);
        if (before == null || at < before.at()) {
            if (before != null) {
                order.remove(before);
            }
            Item<T> item = new Item<>(at, value);
            items.put(value, item);
            order.add(item);
        }
    }

    /** Removes an item. */
    public void remove(T value) {
        Item<T> item = items.remove(value);
        if (item != null) {
            order.remove(item);
        }
    }

    /** Removes the items that are due and passes them on. */
    public void pollDue(long now, Consumer<? super T> due) {
        pollDue(now, Integer.MAX_VALUE, due);
    }

    /** As {@link #pollDue(long, Consumer)}, but at most that many items. */
    public void pollDue(long now, int max, Consumer<? super T> due) {
        for (int polled = 0; polled < max && !order.isEmpty() && order.first().at() <= now; polled++) {
            Item<T> item = order.first();
            remove(item.value());
            due.accept(item.value());
        }
    }

    /** The earliest item that matches; null if there is none. */
    public @Nullable T first(Predicate<? super T> matches) {
        for (Item<T> item : order) {
            if (matches.test(item.value())) {
                return item.value();
            }
        }
        return null;
    }

    /** When the next item is due; {@link Long#MAX_VALUE} if there is none. */
    public long nextDeadline() {
        return order.isEmpty() ? Long.MAX_VALUE : order.first().at();
    }
}
