package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports whether a node backs off, to a gauge and to the log. Times are monotonic milliseconds. The loop calls it and
 * writes the volatile state, which any thread reads.
 */
final class BackoffReporter {

    /** A beginning is logged at most this often, and an end only after its beginning. */
    private static final long LOG_INTERVAL_MILLIS = 60_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.engine.Backoff");

    private final NodeId self;
    private volatile boolean backingOff;
    private boolean logged;
    private long nextLogAt = Long.MIN_VALUE;

    BackoffReporter(NodeId self) {
        this.self = self;
    }

    /** Takes the current state. Must be called regularly, because a backoff ends by the mere passing of time. */
    void update(boolean backingOff, long now) {
        this.backingOff = backingOff;
        if (backingOff && !logged && now >= nextLogAt) {
            logged = true;
            nextLogAt = now + LOG_INTERVAL_MILLIS;
            log.atInfo()
                    .addKeyValue("node", self)
                    .log(
                            "{} backs off, because it is short of CPU time and its neighbours respond slowly. A"
                                    + " failover can take longer meanwhile. If this lasts or recurs, give the nodes"
                                    + " more CPU time; see docs/reference/membership.md#overload",
                            self);
        } else if (!backingOff && logged) {
            logged = false;
            log.atInfo().addKeyValue("node", self).log("{} no longer backs off.", self);
        }
    }

    /** Any thread. */
    boolean isBackingOff() {
        return backingOff;
    }
}
