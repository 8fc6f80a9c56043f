package io.barrel.p2p.internal.state.eviction;

import io.barrel.p2p.cache.CachesEmptied;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import java.util.function.Consumer;

/**
 * Decides when a node clears its caches because it may have missed evictions (docs/contributing/protocol.md,
 * Evictions). Times are monotonic milliseconds. No I/O. On the loop.
 */
final class ClearSchedule {

    /** How often the caches are cleared while the node is cut off. */
    private static final long PERIOD_MILLIS = 2_000;

    /** Crashes of members clear the caches at most this often. */
    private static final long CRASH_MILLIS = 10_000;

    /** A node that only changes its neighbours has new ones within this time, and syncs with them. */
    private static final long GRACE_MILLIS = 1_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final Consumer<StateOutput> outputs;
    private String cause = CachesEmptied.APART;
    private long dueAt = NEVER;
    private long clearedAt = Long.MIN_VALUE / 2;
    private long cutOffSince = NEVER;

    /** Whether the caches have been cleared since the node was cut off. Further clears publish no event. */
    private boolean isRepeating;

    ClearSchedule(Consumer<StateOutput> outputs) {
        this.outputs = outputs;
    }

    long clearedAt() {
        return clearedAt;
    }

    /** Has the caches cleared as soon as the rate for that {@linkplain CachesEmptied#cause cause} allows. */
    void request(String reason, long now) {
        long gap = switch (reason) {
            case CachesEmptied.CRASHED -> CRASH_MILLIS;
            case CachesEmptied.APART -> PERIOD_MILLIS;
            default -> 0;
        };
        long at = Math.max(now, clearedAt + gap);
        if (at < dueAt) {
            dueAt = at;
            cause = reason;
        }
    }

    /** Clears the caches if that is due, and returns when to call again; {@link Long#MAX_VALUE} for never. */
    long advance(boolean isCutOff, long now) {
        cutOffSince = isCutOff ? Math.min(cutOffSince, now) : NEVER;
        boolean hasLasted = isCutOff && now - cutOffSince >= GRACE_MILLIS;
        if (hasLasted) {
            request(CachesEmptied.APART, now);
        }
        if (now >= dueAt || (isRepeating && !isCutOff)) {
            outputs.accept(new StateOutput.Notify(new EvictionNotice.Missed()));
            if (!isRepeating) {
                outputs.accept(new StateOutput.Emit(new CachesEmptied(cause)));
            }
            isRepeating = isCutOff;
            clearedAt = now;
            dueAt = hasLasted ? now + PERIOD_MILLIS : NEVER;
        }
        return dueAt;
    }
}
