package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.io.disk.TimestampReservation;
import io.barrel.p2p.wire.MalformedInputException;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the incarnation of this node while it runs: on disk, and for new handshakes. The loop calls it and the
 * {@code -disk} thread writes the files. Any thread reads the volatile start time.
 */
final class LocalIncarnation {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.engine.OwnLife");

    /**
     * The least step of {@link #presentOwn}: more than another process adds when it takes over from this one, and far
     * less than lies between two starts.
     */
    private static final int STEP = 1_024;

    private final NodeContext context;
    private final Executor disk;
    private final Runnable onResigned;
    private final TimestampReservation timestamps;
    private volatile Instant startedAt;

    /** The incarnation of this node's entries. */
    private long current;

    /** The incarnation that stems from this start, and not from one that was adopted. */
    private long own;

    /** A change of the data directory. */
    private interface Change {
        void run() throws IOException;
    }

    /**
     * The incarnation with which the node starts.
     *
     * @param onResigned run on the thread of the disk when the succession of the identity was signed again
     */
    LocalIncarnation(NodeContext context, Runnable onResigned) {
        this.context = context;
        this.disk = context.threads.disk;
        this.onResigned = onResigned;
        this.current = context.settings.incarnation();
        this.own = current;
        this.startedAt = context.runtime.clock().instant();
        this.timestamps = new TimestampReservation(
                context.data, disk, context.settings.replica().maxClockSkew().toMillis());
    }

    /** When the node started, by the present clock. Any thread. */
    Instant startedAt() {
        return startedAt;
    }

    /** The latest timestamp that this incarnation has used. */
    void onTimestamp(long timestamp) {
        timestamps.onTimestamp(timestamp);
    }

    /**
     * Handshakes present the incarnation of this start from now on, raised by a step. The step is random, so that two
     * simultaneous starts do not outbid each other forever.
     */
    long presentOwn() {
        own += STEP * context.runtime.random().nextLong(1, 5);
        context.incarnation.set(own);
        return own;
    }

    /** Ends {@link #presentOwn}. */
    void presentCurrent() {
        context.incarnation.set(current);
    }

    /** Others knew this node by a later incarnation: it uses a greater one from now on, also after a restart. */
    void adopt(long incarnation) {
        current = incarnation;
        context.incarnation.set(incarnation);
        write(incarnation, () -> context.data.adoptIncarnation(incarnation - 1));
    }

    /**
     * The clock was ahead and has been corrected: gives the node a new incarnation if needed, and redates what was
     * signed and pinned meanwhile.
     */
    void onClockCorrected(long incarnation, long aheadMillis) {
        current = incarnation;
        own = Math.min(own, incarnation);
        context.incarnation.set(incarnation);
        timestamps.reset(incarnation);
        if (startedAt.isAfter(context.runtime.clock().instant())) {
            startedAt = startedAt.minusMillis(aheadMillis);
        }
        log.atDebug()
                .addKeyValue("node", context.self().node())
                .addKeyValue("incarnation", incarnation)
                .log("The clock was {} ahead and is now correct", HumanDuration.of(aheadMillis));
        write(incarnation, () -> {
            context.trust.correctDates();
            if (context.keys.resignSuccession()) {
                onResigned.run();
            }
            context.data.resetIncarnation(incarnation);
        });
    }

    private void write(long incarnation, Change change) {
        try {
            disk.execute(() -> {
                try {
                    change.run();
                } catch (IOException | MalformedInputException e) {
                    onNotWritten(incarnation, e);
                }
            });
        } catch (RejectedExecutionException e) {
            onNotWritten(incarnation, e);
        }
    }

    private void onNotWritten(long incarnation, Exception cause) {
        log.atError()
                .setCause(cause)
                .addKeyValue("node", context.self().node())
                .log(
                        "Incarnation {} could not be written to disk; peers may mistake the next start for an earlier one",
                        incarnation);
    }
}
