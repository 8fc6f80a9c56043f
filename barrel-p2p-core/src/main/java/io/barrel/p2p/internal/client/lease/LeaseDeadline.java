package io.barrel.p2p.internal.client.lease;

import java.util.function.LongSupplier;

/**
 * Until when this node may rely on a lease. Once that time has passed, nothing extends it.
 *
 * <p>The loop extends it, and any thread reads it; its monitor guards the time.
 */
final class LeaseDeadline {

    private final LongSupplier monotonicMillis;
    private long until;

    LeaseDeadline(LongSupplier monotonicMillis, long until) {
        this.monotonicMillis = monotonicMillis;
        this.until = until;
    }

    /** Milliseconds that are left; 0 if it has passed. */
    synchronized long remaining() {
        long now = monotonicMillis.getAsLong();
        return now < until ? until - now : 0;
    }

    /** Moves the deadline, unless it has passed. */
    synchronized void extend(long later) {
        if (remaining() > 0) {
            until = later;
        }
    }
}
