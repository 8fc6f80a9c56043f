package io.barrel.p2p.loop;

import io.barrel.p2p.memory.Budget;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Bounds the in-flight operations of one kind, by count and by bytes. Any thread. */
public final class Limit {

    private final String what;
    private final int most;
    private final Semaphore places;
    private final Budget[] budgets;

    /**
     * A limit of which nothing is in use.
     *
     * @param what the kind in the plural, such as {@code messages}
     * @param budgets for the total bytes; each must have capacity
     */
    public Limit(String what, int most, Budget... budgets) {
        this.what = what;
        this.most = most;
        this.places = new Semaphore(most);
        this.budgets = budgets.clone();
    }

    /** A budget for the bytes of one kind alone. */
    public static Budget bytes(String what, long most) {
        return new Budget(most, most + " bytes of " + what + " are under way already");
    }

    /** Acquires a permit. Returns null on success, otherwise a text that names the exhausted limit. */
    public @Nullable String take(int size) {
        if (!places.tryAcquire()) {
            return most + " " + what + " are under way already";
        }
        for (int i = 0; i < budgets.length; i++) {
            if (!budgets[i].take(size)) {
                for (int taken = 0; taken < i; taken++) {
                    budgets[taken].giveBack(size);
                }
                places.release();
                return budgets[i].full();
            }
        }
        return null;
    }

    /** Releases a permit. */
    void giveBack(int size) {
        giveBack(1, size);
    }

    /** Releases several permits with that total size in bytes. */
    public void giveBack(int taken, int size) {
        places.release(taken);
        for (Budget budget : budgets) {
            budget.giveBack(size);
        }
    }

    /** How many permits are in use. */
    public int taken() {
        return most - places.availablePermits();
    }

    /** The share of permits in use, from 0 to 1. */
    public double fullness() {
        return (double) taken() / most;
    }
}
