package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.base.clock.Backoff;
import java.util.HashMap;
import java.util.Map;

/** The backoff during which this node takes no seat of a group, or not a certain seat. On the loop. */
final class SeatBackoff {

    /** How long a node takes no seat after a resource has refused it. */
    private static final Backoff REFUSED = new Backoff(60_000, 600_000);

    /** Backoffs of single seats end at multiples of this, so that many seats are retaken with one claim. */
    private static final long STEP_MILLIS = 250;

    private final Map<Integer, Long> declined = new HashMap<>();
    private long until = Long.MIN_VALUE;
    private long refusedMillis;

    /** Takes no seat for a while. */
    void begin(long millis, long now) {
        until = now + millis;
    }

    /** A resource has refused this node. */
    void onRefused(long now) {
        refusedMillis = REFUSED.after(refusedMillis);
        begin(refusedMillis, now);
    }

    /** Does not take one seat for a while. */
    void decline(int seat, long millis, long now) {
        declined.put(seat, (Math.floorDiv(now + millis, STEP_MILLIS) + 1) * STEP_MILLIS);
    }

    /** Until when this node takes no seat at all. */
    long until() {
        return until;
    }

    /** Until when this node does not take that seat, because it has declined it. */
    long until(int seat) {
        return declined.getOrDefault(seat, Long.MIN_VALUE);
    }
}
