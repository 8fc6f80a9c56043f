package io.barrel.p2p.internal.io.disk;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists a high-water mark that is later than all timestamps of this run, so that the next run repeats none, even if
 * the process is killed and the clock is set back meanwhile. It is some seconds ahead, and is advanced only when
 * timestamps reach it. It is confined to the loop, except that the {@code -disk} thread writes the mark and then clears
 * a volatile flag.
 */
public final class TimestampReservation {

    /**
     * Milliseconds, far less than clocks may differ: a node that starts again continues from the reserve, and others
     * must accept its timestamps.
     */
    static final long STEP_MILLIS = 10_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.StampReserve");

    private final DataDirectory data;
    private final Executor disk;
    private final long stepMillis;
    private long reserved;

    /** Cleared on the thread of the disk. */
    private volatile boolean saving;

    /**
     * Continues with what the directory has stored.
     *
     * @param disk runs what blocks
     * @param maxClockSkewMillis how far a timestamp may be ahead of the clocks of others
     */
    public TimestampReservation(DataDirectory data, Executor disk, long maxClockSkewMillis) {
        this.data = data;
        this.disk = disk;
        this.stepMillis = Math.min(STEP_MILLIS, maxClockSkewMillis / 2);
        this.reserved = data.highWater();
    }

    /** Notes the latest timestamp. While a write is pending, the mark is left to a later call. */
    public void onTimestamp(long timestamp) {
        if (timestamp <= reserved || saving) {
            return;
        }
        long next = HybridClock.later(timestamp, stepMillis);
        reserved = next;
        saving = true;
        if (!Tasks.executeOrDrop(disk, () -> save(next))) {
            saving = false;
        }
    }

    /** Timestamps continue from an earlier one, because the clock was ahead. */
    public void reset(long timestamp) {
        reserved = timestamp;
    }

    private void save(long timestamp) {
        try {
            data.saveHighWater(timestamp);
        } catch (IOException e) {
            log.atWarn()
                    .setCause(e)
                    .log("The latest timestamp could not be written to disk; if the clock is set back, the next"
                            + " start may reuse timestamps");
        } finally {
            saving = false;
        }
    }
}
