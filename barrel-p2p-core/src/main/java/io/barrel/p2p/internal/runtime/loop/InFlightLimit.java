package io.barrel.p2p.internal.runtime.loop;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the in-flight operations of one kind, by count and by bytes. Any thread may call it; a semaphore and atomic
 * budgets do the counting.
 */
public final class InFlightLimit {

    private final String description;
    private final int max;
    private final Semaphore permits;
    private final MemoryBudget[] budgets;

    /**
     * A limit of which nothing is in use.
     *
     * @param description the kind in the plural, such as {@code messages}
     * @param budgets for the total bytes; each must have capacity
     */
    public InFlightLimit(String description, int max, MemoryBudget... budgets) {
        this.description = description;
        this.max = max;
        this.permits = new Semaphore(max);
        this.budgets = budgets.clone();
    }

    /** A budget for the bytes of one kind alone. */
    public static MemoryBudget bytes(String description, long max) {
        return new MemoryBudget(max, max + " bytes of " + description + " are already in flight");
    }

    /** Acquires a permit. Returns null on success, otherwise a text that names the exhausted limit. */
    public @Nullable String tryAcquire(int size) {
        if (!permits.tryAcquire()) {
            return max + " " + description + " are already in flight";
        }
        for (int i = 0; i < budgets.length; i++) {
            if (!budgets[i].tryReserve(size)) {
                for (int count = 0; count < i; count++) {
                    budgets[count].release(size);
                }
                permits.release();
                return budgets[i].exhaustedMessage();
            }
        }
        return null;
    }

    /** Releases a permit. */
    void release(int size) {
        release(1, size);
    }

    /** Releases several permits with that total size in bytes. */
    public void release(int count, int size) {
        permits.release(count);
        for (MemoryBudget budget : budgets) {
            budget.release(size);
        }
    }

    /** How many permits are in use. */
    public int inFlight() {
        return max - permits.availablePermits();
    }

    /** The share of permits in use, from 0 to 1. */
    public double utilization() {
        return (double) inFlight() / max;
    }
}
