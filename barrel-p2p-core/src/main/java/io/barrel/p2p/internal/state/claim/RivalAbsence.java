package io.barrel.p2p.internal.state.claim;

import java.util.Set;

/**
 * Keeps a node yielding for a while after the earlier application has gone, so that a restart does not cost that
 * application its name. Times are monotonic milliseconds. On the loop.
 */
final class RivalAbsence {

    private static final long GRACE_MILLIS = 300_000;

    /** Nodes that start together can yield for a shorter time, until they know each other's seniority. */
    private static final long SETTLED_MILLIS = 2_000;

    private static final long NEVER = Long.MAX_VALUE;

    private Set<String> earlier = Set.of();
    private long yieldsSince = NEVER;
    private long endsAt = NEVER;

    /** Returns the rivalry to act on, given that among the nodes that are present. */
    Rivalry update(Rivalry present, long now) {
        if (present.yields()) {
            earlier = present.yieldsTo();
            yieldsSince = Math.min(yieldsSince, present.decided() ? now : NEVER);
            endsAt = NEVER;
            return present;
        }
        if (yieldsSince <= now - SETTLED_MILLIS && now < endsAt) {
            endsAt = Math.min(endsAt, now + GRACE_MILLIS);
            return new Rivalry(present.rivals(), earlier, Seniority.LAST, present.decided());
        }
        yieldsSince = NEVER;
        endsAt = NEVER;
        return present;
    }

    /** When the grace period ends; {@link Long#MAX_VALUE} if there is none. */
    long endsAt() {
        return endsAt;
    }
}
