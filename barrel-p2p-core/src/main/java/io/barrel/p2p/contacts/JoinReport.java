package io.barrel.p2p.contacts;

import io.barrel.p2p.error.DurationText;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs that a node has not joined a cluster, and why: after ten seconds, then with exponential backoff. On the loop.
 */
final class JoinReport {

    static final long FIRST = 10_000;
    static final long LONGEST = 3_600_000;

    private static final int GROWTH = 3;

    private static final Logger log = LoggerFactory.getLogger(JoinReport.class);

    private final NodeId self;
    private final Loop loop;
    private final Supplier<ContactAttempts> attempts;
    private final String advice;
    private long since;
    private long pause;
    private boolean peersLeft;
    /** Set while the node has no neighbour and looks for one. */
    private Loop.@Nullable Cancellable next;

    /**
     * Logs nothing before {@link #follow}.
     *
     * @param attempts the results of the contacts tried last
     * @param advice what to add if there was no contact at all
     */
    JoinReport(NodeId self, Loop loop, Supplier<ContactAttempts> attempts, String advice) {
        this.advice = advice;
        this.self = self;
        this.loop = loop;
        this.attempts = attempts;
    }

    /** Whether the node has no neighbour and looks for one, and whether its last neighbours have left gracefully. */
    void follow(boolean apart, boolean peersLeft) {
        this.peersLeft = peersLeft;
        if (apart && next == null) {
            since = loop.now();
            pause = FIRST;
            next = loop.schedule(this::tell, pause);
        } else if (!apart && next != null) {
            next.cancel();
            next = null;
        }
    }

    private void tell() {
        ContactAttempts tried = attempts.get();
        if (peersLeft && tried.refused() == 0) {
            if (pause == FIRST) {
                log.atInfo()
                        .addKeyValue("node", self)
                        .log("{} runs alone since its peers have left, and goes on looking for others", self);
            }
        } else if (!tried.isEmpty()) {
            String time = DurationText.of(Duration.ofSeconds((loop.now() - since) / 1_000));
            log.atWarn()
                    .addKeyValue("node", self)
                    .log("{} has found no node to join for {}, and goes on trying. {}", self, time, tried.summary());
        } else if (pause == FIRST) {
            log.atInfo()
                    .addKeyValue("node", self)
                    .log("{} knows no other node and waits to be joined; {}", self, advice);
        }
        pause = Math.min(GROWTH * pause, LONGEST);
        next = loop.schedule(this::tell, pause);
    }
}
