package io.barrel.p2p.internal.protocol.replica;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The names that a replicated state has to review, each once and in order. What an input names is reviewed with that
 * input. What an event affects in bulk is reviewed in batches, between which the loop does other work. On the loop.
 */
public final class ReviewQueue {

    /** The total cost of a batch. A review that costs 1 takes some tens of microseconds. */
    public static final int BATCH = 250;

    /** The delay before the next batch. A timer without a delay would run before the loop reads its sockets. */
    public static final long YIELD_MILLIS = 1;

    private final ToIntFunction<String> cost;
    private final Set<String> current = new LinkedHashSet<>();
    private final Set<String> backlog = new LinkedHashSet<>();
    private int budget = BATCH;

    /**
     * Creates an empty queue.
     *
     * @param cost the share of a {@link #BATCH} that the review of a name takes; 0 if it must not wait
     */
    public ReviewQueue(ToIntFunction<String> cost) {
        this.cost = cost;
    }

    /** An input begins. Only a wake-up takes from the backlog, because other inputs can arrive without a break. */
    public void onInput(StateInput input) {
        if (backlog.isEmpty() || input instanceof StateInput.WakeUp) {
            budget = BATCH;
            while (budget > 0 && !backlog.isEmpty()) {
                addInBulk(backlog.iterator().next());
            }
        }
    }

    /** Has a name reviewed with the current input. */
    public void add(String name) {
        backlog.remove(name);
        current.add(name);
    }

    /** Has a name reviewed with the current input if the batch has room for it, and otherwise with a later batch. */
    public void addInBulk(String name) {
        if (current.contains(name)) {
            return;
        }
        int share = cost.applyAsInt(name);
        if (budget > 0 || share == 0) {
            budget -= share;
            add(name);
        } else {
            backlog.add(name);
        }
    }

    /** Removes and returns the next name to review now; null if there is none. */
    public @Nullable String poll() {
        Iterator<String> names = current.iterator();
        if (!names.hasNext()) {
            return null;
        }
        String name = names.next();
        names.remove();
        return name;
    }

    /** When to wake the state for the next batch; {@link Long#MAX_VALUE} if there is no backlog. */
    public long nextBatchAt(long now) {
        return backlog.isEmpty() ? Long.MAX_VALUE : now + YIELD_MILLIS;
    }
}
