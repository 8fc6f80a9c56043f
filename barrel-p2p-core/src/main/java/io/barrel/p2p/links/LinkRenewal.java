package io.barrel.p2p.links;

import io.barrel.p2p.transport.DialRequest;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.LinkTable;
import io.barrel.p2p.transport.Loop;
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

    private static final long FIRST_PAUSE = 1_000;
    private static final long LONGEST_PAUSE = 300_000;

    private static final Logger log = LoggerFactory.getLogger(LinkRenewal.class);

    private final LinkTable links;
    private final Loop loop;
    private final Supplier<PeerAddress> address;
    private final LongSupplier incarnation;
    private final Deque<NodeId> waiting = new ArrayDeque<>();
    private @Nullable DialRequest dial;
    private Loop.@Nullable Cancellable pause;
    private int rounds;

    /**
     * Renews nothing yet.
     *
     * @param address where this node is dialled now
     * @param incarnation the current one of this node: a link that was made with a later one belongs to an
     * incarnation that lay in the future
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
        boolean idle = dial == null && pause == null;
        if (idle && isOutdated(link)) {
            rounds = 0;
            pause();
        }
        if (!link.dialled() && link.session().dialBack() && link.route().isEmpty()) {
            // When the other end has seen this link come up.
            loop.schedule(() -> links.renew(link.peer()), FIRST_PAUSE);
        }
    }

    private boolean isOutdated(Link link) {
        return link.isOutdated()
                || !link.told().address().equals(address.get())
                || link.told().incarnation() > incarnation.getAsLong();
    }

    /** A dial ended in a link or a failure. */
    public void ended(DialRequest ended) {
        if (ended == dial) {
            dial = null;
            next();
        }
    }

    private void round() {
        if (pause != null) {
            pause.cancel();
            pause = null;
        }
        waiting.clear();
        links.links().stream().filter(this::isOutdated).map(Link::peer).forEach(waiting::add);
        next();
    }

    private void next() {
        while (dial == null && !waiting.isEmpty()) {
            NodeId node = waiting.remove();
            if (links.link(node).filter(this::isOutdated).isPresent()) {
                dial = links.remake(node).orElse(null);
            }
        }
        if (dial == null) {
            endRound();
        }
    }

    private void endRound() {
        long left = links.links().stream().filter(this::isOutdated).count();
        if (left == 0) {
            return;
        }
        rounds++;
        if (rounds < MAX_ROUNDS) {
            pause();
        } else {
            log.atWarn()
                    .addKeyValue("links", left)
                    .log(
                            "{} peers keep the previous certificate, address or incarnation of this node, because they"
                                    + " could not be dialled in {} tries",
                            left,
                            rounds);
        }
    }

    private void pause() {
        pause = loop.schedule(this::round, Math.min(FIRST_PAUSE << rounds, LONGEST_PAUSE));
    }
}
