package io.barrel.p2p.internal.runtime.link;

import io.barrel.p2p.internal.base.clock.Backoff;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces, one at a time, links whose peers know an outdated certificate, address or incarnation of this node. A
 * link that cannot be replaced stays open and is retried with exponential backoff, {@link #MAX_ROUNDS} times in all.
 * On the loop.
 */
public final class LinkRenewal {

    /** About 24 minutes of trying. */
    static final int MAX_ROUNDS = 12;

    private static final Backoff RETRY = new Backoff(1_000, 300_000);

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.links.LinkRenewal");

    private final LinkTable links;
    private final Loop loop;
    private final Supplier<PeerAddress> address;
    private final LongSupplier incarnation;
    private final Deque<NodeId> waiting = new ArrayDeque<>();
    private @Nullable DialRequest dial;
    private Loop.@Nullable Cancellable retryTask;
    private int rounds;

    /**
     * Renews nothing yet.
     *
     * @param address where this node is dialled now
     * @param incarnation the current one of this node
     */
    public LinkRenewal(LinkTable links, Loop loop, Supplier<PeerAddress> address, LongSupplier incarnation) {
        this.links = links;
        this.loop = loop;
        this.address = address;
        this.incarnation = incarnation;
    }

    /** The certificate, the address or the incarnation of this node has changed. */
    public void begin() {
        rounds = 0;
        round();
    }

    /** A link came up: its connection may have begun before the change, or its peer may ask to be dialled. */
    public void linkUp(Link link) {
        boolean idle = dial == null && retryTask == null;
        if (idle && isOutdated(link)) {
            rounds = 0;
            scheduleRetry();
        }
        if (!link.dialled() && link.session().dialBack() && link.route().isEmpty()) {
            // Dial back after a delay, when the other end has seen this link come up.
            loop.schedule(() -> links.renew(link.peer()), RETRY.firstMillis());
        }
    }

    private boolean isOutdated(Link link) {
        return link.isOutdated()
                || !link.localSession().address().equals(address.get())
                || link.localSession().incarnation() != incarnation.getAsLong();
    }

    /** A dial ended in a link or a failure. */
    public void onDialEnded(DialRequest ended) {
        if (ended == dial) {
            dial = null;
            next();
        }
    }

    private void round() {
        if (retryTask != null) {
            retryTask.cancel();
            retryTask = null;
        }
        waiting.clear();
        links.links().stream().filter(this::isOutdated).map(Link::peer).forEach(waiting::add);
        next();
    }

    private void next() {
        while (dial == null && !waiting.isEmpty()) {
            NodeId node = waiting.remove();
            if (links.link(node).filter(this::isOutdated).isPresent()) {
                dial = links.renewOnSameRoute(node).orElse(null);
            }
        }
        if (dial == null) {
            endRound();
        }
    }

    private void endRound() {
        long remaining = links.links().stream().filter(this::isOutdated).count();
        if (remaining == 0) {
            return;
        }
        rounds++;
        if (rounds < MAX_ROUNDS) {
            scheduleRetry();
        } else {
            log.atWarn()
                    .addKeyValue("links", remaining)
                    .log(
                            "The previous certificate, address or incarnation of this node stays in use with {}, which"
                                    + " could not be dialled in {} attempts. This is harmless for peers behind NAT",
                            Problem.count(remaining, "peer"),
                            rounds);
        }
    }

    private void scheduleRetry() {
        retryTask = loop.schedule(this::round, RETRY.delay(rounds));
    }
}
