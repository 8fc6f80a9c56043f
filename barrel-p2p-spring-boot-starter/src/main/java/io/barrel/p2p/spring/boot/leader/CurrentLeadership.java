package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.leader.Leadership;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/** Gives a {@link LeaderOnly} method the leadership for which it runs. */
public final class CurrentLeadership {

    private static final ThreadLocal<@Nullable Leadership> CURRENT = new ThreadLocal<>();

    private CurrentLeadership() {}

    /**
     * The leadership for which the current {@link LeaderOnly} method runs; if such methods are nested, that of the
     * innermost. It may have been lost since the call: {@link Leadership#requireHeld} checks that.
     *
     * @throws IllegalStateException if this thread does not run such a method, for example because the method has
     *     started the thread, or because {@code barrel.p2p.enabled} is false
     */
    public static Leadership get() {
        Leadership current = CURRENT.get();
        if (current == null) {
            throw new IllegalStateException(
                    "This thread does not run a method with @LeaderOnly that was called through its proxy");
        }
        return current;
    }

    /** Whether this thread already runs a method for the leadership of an election. */
    static boolean isOf(String election) {
        Leadership current = CURRENT.get();
        return current != null && current.election().equals(election);
    }

    /** Calls a method, and makes a leadership the current one meanwhile. */
    static @Nullable Object proceed(Leadership leadership, MethodInvocation call) throws Throwable {
        Leadership outer = CURRENT.get();
        CURRENT.set(leadership);
        try {
            return call.proceed();
        } finally {
            if (outer == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(outer);
            }
        }
    }
}
