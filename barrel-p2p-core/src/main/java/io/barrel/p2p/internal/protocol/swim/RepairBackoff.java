package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.internal.protocol.ClusterSize;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Slows failure detection and repair down while a large cluster is overloaded, like the local health multiplier of
 * Lifeguard (docs/contributing/protocol.md, section 8.9). Unlike there, only late timers and late responses count, and
 * missing responses do not: so a mass failure or a network partition causes no backoff by itself. Times are monotonic
 * milliseconds. On the loop.
 */
public final class RepairBackoff {

    /** Shorter round trips need no backoff, whatever their cause. */
    private static final long SLOW_MILLIS = 250;

    /** Responses are slow if they queue for longer on average. One garbage collection of 300 ms stays below that. */
    private static final long QUEUEING_MILLIS = 125;

    /** Longer response times count as this, so that a dial still ends before its proposal times out. */
    private static final long MAX_RESPONSE_MILLIS = 1_500;

    /** Overload comes in bursts, so a response time is forgotten only gradually. */
    private static final long HALF_LIFE_MILLIS = 5_000;

    /** A timer that is this late shows a lack of CPU time, well before a round-trip time can. */
    static final long LATE_MILLIS = 40;

    /** For how long a node counts as throttled after a late timer. */
    private static final long THROTTLED_MILLIS = 2_000;

    /** Timers are punctual for this long between two garbage collections, but hardly during an overload. */
    private static final long PUNCTUAL_MILLIS = 500;

    /** The size of a wave of dials that backs off. */
    public static final int WAVE_SIZE = 2;

    /** A dial takes about this many round trips. */
    private static final int DIAL_ROUND_TRIPS = 5;

    /** A link may be silent for this many response times. A dial or a refutation may take twice as long. */
    private static final int IDLE_ROUND_TRIPS = 8;

    /** Reading the round-trip times costs as much as a few packets. */
    private static final long SAMPLE_MILLIS = 50;

    /** A node that is not throttled reads them only for their least times. */
    private static final long CALM_SAMPLE_MILLIS = 250;

    /** Looking for a quorum visits all elections. */
    private static final long QUORUM_CHECK_MILLIS = 1_000;

    private final IntSupplier members;
    private final RoundTrips roundTrips;
    private BooleanSupplier mayHaveQuorum = () -> false;
    private boolean hasQuorum;
    private long quorumCheckedAt = Long.MIN_VALUE / 2;
    private double peakMillis;
    private double peakQueueingMillis;
    private long sampledAt = Long.MIN_VALUE / 2;
    private long measuredAt = Long.MIN_VALUE / 2;
    private long throttledUntil = Long.MIN_VALUE;
    private long punctualFrom = Long.MIN_VALUE;

    /**
     * Creates a backoff that has seen no slow response.
     *
     * @param members how many members are present
     * @param roundTrips those of the neighbours
     */
    RepairBackoff(IntSupplier members, RoundTrips roundTrips) {
        this.members = members;
        this.roundTrips = roundTrips;
    }

    /** Sets what says whether a leader may depend on this node to detect the loss of its quorum. */
    public void setMayHaveQuorum(BooleanSupplier mayHaveQuorum) {
        this.mayHaveQuorum = mayHaveQuorum;
    }

    /** A timer has fired that late. That alone extends no timeout, because a garbage collection looks the same. */
    public void onTimer(long lateMillis, long now) {
        if (lateMillis >= LATE_MILLIS) {
            throttledUntil = now + THROTTLED_MILLIS;
            punctualFrom = now + PUNCTUAL_MILLIS;
        }
        sample(now);
    }

    /**
     * The least time between two waves of dials; 0 unless they back off.
     *
     * @param begunAt when the work began that needs them. Late timers count only until round trips can show its load
     */
    public long waveMillis(long begunAt, long now) {
        boolean throttled = now < Math.min(throttledUntil, begunAt + THROTTLED_MILLIS) && isLarge();
        return DIAL_ROUND_TRIPS * Math.max(slowMillis(now), throttled ? SLOW_MILLIS : 0);
    }

    /** Whether responses are slow, so that repairs are paced and timeouts grow. */
    public boolean isBackingOff(long now) {
        return slowMillis(now) > 0;
    }

    /** The least time between two pings of a node that has paused; 0 unless responses are slow. */
    public long pingMillis(long now) {
        return 2 * slowMillis(now);
    }

    /** As {@link #waveMillis}, for the probes of the failure detector. */
    long probeWaveMillis(long begunAt, long now) {
        return unlessQuorum(waveMillis(begunAt, now), now);
    }

    /** The least idle timeout of a link, and half of the least timeout of a dial; 0 unless responses are slow. */
    public long idleMillis(long now) {
        return unlessQuorum(IDLE_ROUND_TRIPS * slowMillis(now), now);
    }

    /** A leader counts the candidates that no node suspects, so no node may suspect later if there is a quorum. */
    private long unlessQuorum(long millis, long now) {
        if (millis > 0 && now - quorumCheckedAt >= QUORUM_CHECK_MILLIS) {
            quorumCheckedAt = now;
            hasQuorum = mayHaveQuorum.getAsBoolean();
        }
        return hasQuorum ? 0 : millis;
    }

    /** How long a suspicion lasts at least; 0 unless responses are slow. */
    long suspicionMillis(long now) {
        return 2 * IDLE_ROUND_TRIPS * slowMillis(now);
    }

    /** The response time if responses are slow, and else 0. Queueing decides, but timeouts need the whole time. */
    private long slowMillis(long now) {
        sample(now);
        boolean slow = peakQueueingMillis > QUEUEING_MILLIS && peakMillis > SLOW_MILLIS && isLarge();
        return slow ? Math.min((long) peakMillis, MAX_RESPONSE_MILLIS) : 0;
    }

    /** Round trips count only while this node is throttled, because otherwise the cause is elsewhere. */
    private void sample(long now) {
        if (now - sampledAt >= SAMPLE_MILLIS) {
            boolean throttled = now < throttledUntil;
            if (throttled || now - measuredAt >= CALM_SAMPLE_MILLIS) {
                roundTrips.measure(now - measuredAt, now >= punctualFrom);
                measuredAt = now;
            }
            double decay = StrictMath.pow(0.5, (double) (now - sampledAt) / HALF_LIFE_MILLIS);
            peakMillis *= decay;
            peakQueueingMillis *= decay;
            if (throttled && isLarge()) {
                peakMillis = peak(peakMillis, roundTrips.medianMillis());
                peakQueueingMillis = peak(peakQueueingMillis, roundTrips.queueingMillis());
            }
            sampledAt = now;
        }
    }

    /** The slowest responses count in full for one half-life. */
    private static double peak(double peakMillis, double millis) {
        return Math.max(peakMillis, Math.min(millis, 2.0 * MAX_RESPONSE_MILLIS));
    }

    private boolean isLarge() {
        return members.getAsInt() > ClusterSize.SMALL;
    }
}
