package io.barrel.p2p.internal.state.claim;

/**
 * Detects that nodes are entering many groups at once. Their loops then read claims later than others write them, so
 * a rival claim can take longer than {@link Participation#SETTLE_MILLIS} to be seen. On the loop.
 */
final class ClaimBursts {

    /** The longest that a burst delays a seat. */
    static final long MAX_DELAY_MILLIS = 10_000;

    /** So many new claims within a second are a burst. The loop takes commands in batches of that size. */
    private static final int BURST = 16;

    private long windowEndsAt = Long.MIN_VALUE;
    private int claims;
    private long quietAt = Long.MIN_VALUE;

    /** This node or another one has entered a group. */
    void onNewClaim(long now) {
        if (now >= windowEndsAt) {
            windowEndsAt = now + Participation.SETTLE_MILLIS;
            claims = 0;
        }
        claims++;
        if (claims >= BURST) {
            quietAt = now + Participation.SETTLE_MILLIS;
        }
    }

    /** When the latest burst has been over for long enough, unless it goes on. */
    long quietAt() {
        return quietAt;
    }
}
