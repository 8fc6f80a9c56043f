package io.barrel.p2p.internal.base.clock;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the loop of a node did not run, because of a stop signal, a long garbage collection or a suspended
 * machine. The monotonic clock may stand still during a suspension, so a jump of the {@linkplain NodeClock node's time}
 * is a pause too. Times are in milliseconds. Only the loop writes it, and other threads read its volatile fields
 * where a method says so.
 */
public final class PauseDetector {

    /** A running loop has a heartbeat at least this often, so a pause may seem longer by this much. */
    public static final long HEARTBEAT_MILLIS = 500;

    /** A gap of this length is a pause for certain. A single shorter one stays within the default idle timeout. */
    public static final long PAUSE_MILLIS = 2 * HEARTBEAT_MILLIS;

    /** Other nodes take over no sooner than this after a node was last seen alive. */
    public static final long FAILOVER_MILLIS = 2_500;

    private final List<Watch> watches = new ArrayList<>();
    private final LocalHealth health = new LocalHealth();
    private volatile boolean started;
    private volatile long heartbeatAt;
    private volatile long heartbeatWall;
    private volatile boolean timeInDoubt;
    private Listener listener = (now, gapMillis, monotonicMillis) -> {};

    /** The last heartbeat before the doubt. If the step is followed, the pause began then. */
    private long doubtSince;

    /**
     * A time without a heartbeat.
     *
     * @param since the time of day at which it began
     * @param millis its length, by the clock that shows more
     * @param monotonicMillis how much of it the monotonic clock shows
     */
    public record Pause(long since, long millis, long monotonicMillis) {

        private Pause plus(Pause later) {
            return new Pause(since, millis + later.millis, monotonicMillis + later.monotonicMillis);
        }
    }

    /** Observes the heartbeats, and has no influence on the node. */
    public interface Listener {

        /**
         * The loop runs at that monotonic time. No state has seen the gap since the previous heartbeat yet.
         *
         * @param gapMillis its length, by the clock that shows more
         * @param monotonicMillis how much of it the monotonic clock shows
         */
        void onHeartbeat(long now, long gapMillis, long monotonicMillis);
    }

    /** The pauses that matter to one part of the node. */
    public final class Watch {

        private final long minMillis;
        private volatile @Nullable Pause pending;
        private long endedAt = Long.MIN_VALUE;

        private Watch(long minMillis) {
            this.minMillis = minMillis;
        }

        /** The sum of the pauses since the last call; null if there was none. */
        public @Nullable Pause poll() {
            Pause pause = pending;
            pending = null;
            return pause;
        }

        /** Whether a pause has ended less than so many milliseconds before that monotonic time. */
        public boolean hasResumedWithin(long millis, long now) {
            return now < endedAt + millis;
        }

        /** Whether the loop ran a moment ago, and no pause is suspected or waits to be polled. Any thread. */
        public boolean isFresh(long now, long wallMillis) {
            return gap(now, wallMillis) < minMillis && !timeInDoubt && pending == null;
        }
    }

    /** Collects the pauses of at least that length, which must span two heartbeats, for as long as the node runs. */
    public Watch watch(long minMillis) {
        Watch watch = new Watch(minMillis);
        watches.add(watch);
        return watch;
    }

    /** What the pauses mean for the work of this node. Any thread. */
    public LocalHealth health() {
        return health;
    }

    /** Sets the only listener. */
    public void setListener(Listener listener) {
        this.listener = listener;
    }

    /** The loop runs, at that monotonic time and that time of day. */
    public void heartbeat(long now, long wallMillis) {
        long gap = gap(now, wallMillis);
        listener.onHeartbeat(now, gap, started ? now - heartbeatAt : 0);
        for (Watch watch : watches) {
            if (gap >= watch.minMillis) {
                Pause pause = new Pause(timeInDoubt ? doubtSince : heartbeatWall, gap, now - heartbeatAt);
                Pause earlier = watch.pending;
                watch.pending = earlier == null ? pause : earlier.plus(pause);
                watch.endedAt = now;
            }
        }
        skipTo(now, wallMillis);
    }

    /** A heartbeat that ends no pause. */
    void skipTo(long now, long wallMillis) {
        heartbeatAt = now;
        heartbeatWall = wallMillis;
        started = true;
    }

    private long gap(long now, long wallMillis) {
        return started ? Math.max(now - heartbeatAt, wallMillis - heartbeatWall) : 0;
    }

    /** Whether the wall clock has stepped forward, and it is not known yet whether that was a pause. Any thread. */
    public boolean isTimeInDoubt() {
        return timeInDoubt;
    }

    void setTimeInDoubt(boolean timeInDoubt) {
        doubtSince = this.timeInDoubt ? doubtSince : heartbeatWall;
        this.timeInDoubt = timeInDoubt;
    }
}
