package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.internal.base.error.DurationText;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs that a node has not joined a cluster, and why: after ten seconds, then with exponential backoff. On the loop.
 */
final class JoinProgressLog {

    static final long FIRST_DELAY = 10_000;
    static final long MAX_DELAY = 3_600_000;

    private static final int BACKOFF_FACTOR = 3;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.contacts.JoinReport");

    private final NodeId self;
    private final Loop loop;
    private final Supplier<ContactAttempts> attempts;
    private final String advice;
    private long since;
    private long delay;
    private boolean peersLeft;
    /** Set while the node has no neighbour and looks for one. */
    private Loop.@Nullable Cancellable next;

    /**
     * Logs nothing before {@link #onStateChange}.
     *
     * @param attempts the results of the contacts tried last
     * @param advice what to add if there was no contact at all
     */
    JoinProgressLog(NodeId self, Loop loop, Supplier<ContactAttempts> attempts, String advice) {
        this.advice = advice;
        this.self = self;
        this.loop = loop;
        this.attempts = attempts;
    }

    /** Whether the node has no neighbour and looks for one, and whether its last neighbours have left or terminated. */
    void onStateChange(boolean seeking, boolean peersLeft) {
        this.peersLeft = peersLeft;
        if (seeking && next == null) {
            since = loop.now();
            delay = FIRST_DELAY;
            next = loop.schedule(this::report, delay);
        } else if (!seeking && next != null) {
            next.cancel();
            next = null;
        }
    }

    private void report() {
        ContactAttempts tried = attempts.get();
        if (peersLeft && tried.refused() == 0) {
            if (delay == FIRST_DELAY) {
                log.atInfo()
                        .addKeyValue("node", self)
                        .log("{} runs alone since its peers have stopped, and keeps looking for others", self);
            }
        } else if (!tried.isEmpty()) {
            String time = DurationText.of(Duration.ofSeconds((loop.now() - since) / 1_000));
            log.atWarn()
                    .addKeyValue("node", self)
                    .log("{} has found no node to join for {}, and keeps trying. {}", self, time, tried.summary());
        } else if (delay == FIRST_DELAY) {
            log.atInfo()
                    .addKeyValue("node", self)
                    .log("{} knows no other node and waits to be joined; {}", self, advice);
        }
        delay = Math.min(BACKOFF_FACTOR * delay, MAX_DELAY);
        next = loop.schedule(this::report, delay);
    }
}
