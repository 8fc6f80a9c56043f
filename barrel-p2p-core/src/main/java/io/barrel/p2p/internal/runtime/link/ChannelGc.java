package io.barrel.p2p.internal.runtime.link;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Closes idle links: to peers outside the active view, with nothing in flight, and older than a minimum age. The next
 * message opens another. On the loop.
 */
public final class ChannelGc {

    private static final long SILENCE_CHECK_PERIOD = 1_000;

    /**
     * How long a peer with unacknowledged data may be silent, in milliseconds: enough for QUIC to retransmit the
     * message a few times.
     */
    private static final long MAX_SILENCE = 5_000;

    /** A member is marked dead no sooner than this after its last packet, in milliseconds. */
    private static final long DEAD_SILENCE = 250;

    private final long sweepMillis;
    private final long idleMillis;
    private final long minAgeMillis;
    private final LinkTable links;
    private final Loop loop;
    private final Predicate<NodeId> needed;
    private final Predicate<NodeId> hasUnacked;
    private final LongAdder reaped;
    private Map<Link, Long> upSince = new HashMap<>();
    private Map<Link, Long> unackedSince = new HashMap<>();

    /**
     * Does nothing before {@link #start}.
     *
     * @param sweepPeriod how often it scans for them
     * @param minAge how long a link must have been up
     * @param idleTimeout silence after which a watched link is lost
     * @param needed whether a peer is active, or something is in flight with it
     * @param hasUnacked whether a peer has unacknowledged data
     * @param reaped counts the links that were closed
     */
    public ChannelGc(
            Duration sweepPeriod,
            Duration minAge,
            Duration idleTimeout,
            LinkTable links,
            Loop loop,
            Predicate<NodeId> needed,
            Predicate<NodeId> hasUnacked,
            LongAdder reaped) {
        this.sweepMillis = sweepPeriod.toMillis();
        this.minAgeMillis = minAge.toMillis();
        this.idleMillis = idleTimeout.toMillis();
        this.links = links;
        this.loop = loop;
        this.needed = needed;
        this.hasUnacked = hasUnacked;
        this.reaped = reaped;
    }

    /** Starts the periodic scans. */
    public void start() {
        loop.schedule(this::sweep, sweepMillis);
        loop.schedule(this::checkSilence, SILENCE_CHECK_PERIOD);
    }

    /**
     * Closes the link to a silent peer with unacknowledged data, so that another one is tried; QUIC itself may take
     * half a minute to notice that the peer is gone.
     */
    private void checkSilence() {
        Map<Link, Long> stillUp = new HashMap<>();
        Map<Link, Long> stillUnacked = new HashMap<>();
        for (Link link : links.links()) {
            stillUp.put(link, upSince.getOrDefault(link, loop.now()));
            if (hasUnacked.test(link.peer())) {
                stillUnacked.put(link, unackedSince.getOrDefault(link, loop.now()));
            }
        }
        upSince = stillUp;
        unackedSince = stillUnacked;
        unackedSince.forEach((link, since) -> {
            // Data that was unacknowledged 5 s ago still is, because nothing has arrived since. A link may have
            // unacknowledged data for longer, as while a stream is busy.
            if (loop.now() - since >= MAX_SILENCE && link.silenceMillis() >= MAX_SILENCE) {
                link.close(CloseReason.IDLE);
            }
        });
        loop.schedule(this::checkSilence, SILENCE_CHECK_PERIOD);
    }

    /**
     * Closes a silent link to a member that is gone. Links to peers that are not neighbours are not watched, so it
     * would stay open, and messages would wait on it in vain.
     */
    public void onMemberDown(MemberDown down) {
        // A member that has left may still answer calls.
        long maxSilence = down.left() ? idleMillis : DEAD_SILENCE;
        Consumer<Link> close =
                down.left() ? link -> link.close(CloseReason.IDLE) : link -> link.abort(CloseReason.IDLE);
        links.link(down.node())
                .filter(link -> link.silenceMillis() > maxSilence)
                .ifPresent(close);
    }

    private void sweep() {
        // Not the wall clock, which may be set.
        long upBefore = loop.now() - minAgeMillis;
        for (Link link : links.links()) {
            if (!needed.test(link.peer()) && upSince.getOrDefault(link, loop.now()) <= upBefore) {
                reaped.increment();
                link.close(CloseReason.IDLE);
            }
        }
        loop.schedule(this::sweep, sweepMillis);
    }
}
