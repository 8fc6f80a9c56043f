package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.wire.NodeId;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reports the pauses of a node: each to a timer, a long one to the log, and a series as a problem. Times are in
 * milliseconds. The loop calls it and writes the volatile series, which any thread reads.
 */
final class PauseReporter implements PauseDetector.Listener {

    /** The CPU time is read at most this often, so this much of it may be from before a pause. */
    private static final long SAMPLE_MILLIS = 100;

    /** Pauses belong to one {@link Series} if the node runs for less than this between them. */
    private static final long SERIES_MILLIS = 30_000;

    /** Fewer or shorter pauses are usual while a JVM starts on a busy machine. */
    private static final int MIN_PAUSES = 3;

    private static final long MIN_PAUSED_MILLIS = 8_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.engine.Pauses");

    private final NodeId self;
    private final LongSupplier cpuNanos;
    private final BooleanSupplier replaceable;
    private final LongConsumer timer;
    private volatile Series series = Series.NONE;
    private long resumedAt;
    private long nextSampleAt = Long.MIN_VALUE;
    private long sampledNanos;

    /** One or more pauses, their total length, and the CPU time of the loop in them. */
    private record Series(int count, long millis, long cpuMillis) {

        static final Series NONE = new Series(0, 0, 0);

        Series plus(Series later) {
            return new Series(count + later.count, millis + later.millis, cpuMillis + later.cpuMillis);
        }

        /**
         * A garbage collection or a stop signal takes no CPU time of the loop. A quarter of the time is enough, because
         * the loop gets only a part of a core on a busy host. It may have run normally until its heartbeat was due.
         */
        boolean wasComputing() {
            long normalMillis = count * PauseDetector.HEARTBEAT_MILLIS;
            return 4 * (cpuMillis - normalMillis) >= millis - normalMillis;
        }

        String cause() {
            return wasComputing()
                    ? " Its network thread was computing for " + 100 * cpuMillis / millis + "% of that time."
                    : "";
        }

        String fix() {
            return wasComputing()
                    ? "Compare what the application declares and stores with docs/reference/limits.md. If it is within"
                            + " the limits and not short of CPU, please report this with a thread dump."
                    : "Check the GC log for a full heap, and the container for CPU throttling. Raise the heap (-Xmx)"
                            + " or the CPU limit if it is the cause.";
        }
    }

    /**
     * Creates a reporter that has seen no pause.
     *
     * @param cpuNanos the CPU time of the loop; constant if it is not measured
     * @param replaceable whether a pause can cost the node its work now
     * @param timer takes the length of each pause
     */
    PauseReporter(NodeId self, LongSupplier cpuNanos, BooleanSupplier replaceable, LongConsumer timer) {
        this.self = self;
        this.cpuNanos = cpuNanos;
        this.replaceable = replaceable;
        this.timer = timer;
    }

    @Override
    public void onHeartbeat(long now, long gapMillis, long monotonicMillis) {
        long cpuMillis = now >= nextSampleAt ? sampleCpu(now) : 0;
        if (monotonicMillis >= PauseDetector.PAUSE_MILLIS) {
            onPause(new Series(1, monotonicMillis, Math.min(cpuMillis, monotonicMillis)));
            resumedAt = now;
        } else if (series.count() > 0 && now - resumedAt >= SERIES_MILLIS) {
            series = Series.NONE;
        }
        long jumpMillis = gapMillis - monotonicMillis;
        if (gapMillis >= PauseDetector.FAILOVER_MILLIS && jumpMillis >= PauseDetector.HEARTBEAT_MILLIS) {
            logJump(jumpMillis);
        }
    }

    /** The CPU time since the previous sample. */
    private long sampleCpu(long now) {
        long previous = sampledNanos;
        sampledNanos = cpuNanos.getAsLong();
        nextSampleAt = now + SAMPLE_MILLIS;
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, sampledNanos - previous));
    }

    private void onPause(Series pause) {
        series = series.plus(pause);
        timer.accept(pause.millis());
        if (pause.millis() < PauseDetector.FAILOVER_MILLIS) {
            return;
        }
        // A node that is alone, as in a debugger, or that starts on a throttled CPU, has nothing to lose.
        boolean harmful = replaceable.getAsBoolean();
        log.atLevel(harmful ? Level.WARN : Level.INFO)
                .addKeyValue("node", self)
                .addKeyValue("millis", pause.millis())
                .log(
                        "{} has paused for about {} ms.{}{}",
                        self,
                        pause.millis(),
                        pause.cause(),
                        harmful ? " Its peers may have taken over its work. " + pause.fix() : "");
    }

    /** Only the wall clock shows this time, so whether the node has paused is unknown. */
    private void logJump(long millis) {
        log.atInfo()
                .addKeyValue("node", self)
                .addKeyValue("millis", millis)
                .log(
                        "The clock of {} has jumped ahead by {} ms, because it was set or the machine was suspended."
                                + " The node treats that as a pause.",
                        self,
                        millis);
    }

    /** A problem while the node keeps pausing. Any thread. */
    Stream<Problem> problems() {
        return Stream.of(series)
                .filter(pauses -> pauses.count() >= MIN_PAUSES && pauses.millis() >= MIN_PAUSED_MILLIS)
                .map(pauses -> ProblemCode.NODE_PAUSING.warning(
                        null,
                        "This node has paused " + pauses.count() + " times, for " + HumanDuration.of(pauses.millis())
                                + " in all." + pauses.cause() + " Its peers may mark it dead and take over its work.",
                        pauses.fix()));
    }
}
