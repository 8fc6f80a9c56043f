package io.barrel.p2p.replica;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A priority queue of distinct items by deadline, in milliseconds of one clock. Not thread-safe. */
public final class Agenda<T> {

    private final Map<T, Item<T>> items = new HashMap<>();
    private final TreeSet<Item<T>> order;

    private record Item<T>(long at, T what) {}

    /**
     * Creates an empty queue. The comparator orders items with the same deadline; it must distinguish all items.
     */
    public Agenda(Comparator<? super T> order) {
        this.order = new TreeSet<>(Comparator.<Item<T>>comparingLong(Item::at).thenComparing(Item::what, order));
    }

    /** Adds an item, unless it has an earlier deadline already. */
    public void add(T what, long at) {
        Item<T> before = items.get(what);
        if (before == null || at < before.at()) {
            if (before != null) {
                order.remove(before);
            }
            Item<T> item = new Item<>(at, what);
            items.put(what, item);
            order.add(item);
        }
    }

    /** Removes an item. */
    public void remove(T what) {
        Item<T> item = items.remove(what);
        if (item != null) {
            order.remove(item);
        }
    }

    /** Removes the items that are due and passes them on. */
    public void take(long now, Consumer<? super T> due) {
        take(now, Integer.MAX_VALUE, due);
    }

    /** As {@link #take(long, Consumer)}, but at most that many items. */
    public void take(long now, int most, Consumer<? super T> due) {
        for (int taken = 0; taken < most && !order.isEmpty() && order.first().at() <= now; taken++) {
            Item<T> item = order.first();
            remove(item.what());
            due.accept(item.what());
        }
    }

    /** When the next item is due; {@link Long#MAX_VALUE} if there is none. */
    public long next() {
        return order.isEmpty() ? Long.MAX_VALUE : order.first().at();
    }
}
