package io.barrel.p2p.internal.state.claim;

/**
 * Detects that nodes are entering many groups at once. A busy loop then reads claims later than others write them, so
 * a rival claim can take longer than {@link Participation#SETTLE_MILLIS} to be seen. On the loop.
 */
final class ClaimBursts {

    /** The longest that a burst delays a seat. */
    static final long MAX_DELAY_MILLIS = 10_000;

    /** The time that is allowed for reading a new claim. At less than 100 claims a second, it does not add up. */
    private static final long CLAIM_MILLIS = 10;

    private long quietAt = Long.MIN_VALUE;

    /** This node or another one has entered a group. */
    void onNewClaim(long now) {
        quietAt = Math.min(Math.max(quietAt, now) + CLAIM_MILLIS, now + Participation.SETTLE_MILLIS);
    }

    /** When the latest burst has been over for long enough, unless it goes on. */
    long quietAt() {
        return quietAt;
    }
}
