package io.barrel.p2p.internal.state.revocation;

import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.wire.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A token bucket for each sender that limits signature checks, so that forged revocations can neither keep the loop
 * busy nor use up the tokens of other senders. What exceeds the limit is refused and arrives again by anti-entropy.
 */
final class SignatureRateLimiter {

    /** The burst: checking this many takes 65 ms, as measured. */
    static final int BURST = 512;

    /** Each second; about one percent of the time of the loop. */
    static final int PER_SECOND = 64;

    /** Senders with their own bucket. Beyond that the oldest is evicted, and starts with a full bucket again. */
    private static final int MAX_SENDERS = 64;

    private static final int MILLIS = 1_000;

    private final Map<String, TokenBucket> buckets = new LruMap<>(MAX_SENDERS);

    /** The tokens left in a bucket, in thousandths, at a point in time. */
    private record TokenBucket(long left, long at) {}

    /**
     * Takes one token.
     *
     * @param sender the peer whose link it came over; null for a broadcast, of which that is not known
     * @return whether one was left
     */
    boolean tryAcquire(@Nullable NodeId sender, long now) {
        String name = sender == null ? "" : sender.value();
        TokenBucket before = buckets.get(name);
        long left = before == null
                ? (long) BURST * MILLIS
                : Math.min((long) BURST * MILLIS, before.left() + (now - before.at()) * PER_SECOND);
        boolean granted = left >= MILLIS;
        buckets.put(name, new TokenBucket(granted ? left - MILLIS : left, now));
        return granted;
    }
}
