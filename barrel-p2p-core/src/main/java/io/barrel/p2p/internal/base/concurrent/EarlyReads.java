package io.barrel.p2p.internal.base.concurrent;

import java.util.function.BooleanSupplier;

/**
 * Marks the application code that reads the node's own copy of a map, even before the first synchronization: map
 * listeners, which follow that copy, and the admission policies and discovery backends that the synchronization waits
 * for. Any thread.
 */
public final class EarlyReads {

    private static final ThreadLocal<Boolean> allowed = ThreadLocal.withInitial(() -> false);

    private EarlyReads() {}

    /** Calls such code, and returns its result. */
    public static boolean allowIn(BooleanSupplier code) {
        // In a simulation, tasks run within each other.
        boolean enclosing = allowed.get();
        allowed.set(true);
        try {
            return code.getAsBoolean();
        } finally {
            allowed.set(enclosing);
        }
    }

    /** Whether the calling thread is in such code. */
    public static boolean areAllowed() {
        return allowed.get();
    }
}
