package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds one link per peer (docs/contributing/protocol.md, section 4): resolves duplicate links, redials a lost watched
 * link before it reports the loss, and buffers frames meanwhile. Confined to the loop; does no I/O of its own.
 */
public final class LinkTable {

    /**
     * Timeout of a first dial in milliseconds: survives one lost Initial, which QUIC retransmits after a second (RFC
     * 9002, 6.2.2).
     */
    public static final long DIAL_TIMEOUT_MILLIS = 3_000;

    private final LinkConfig config;
    private final Owner owner;
    private final Map<NodeId, PeerEntry> entries = new LinkedHashMap<>();
    private final LinkTieBreaker tieBreaker;
    private final DrainingLinks superseded;
    private long framesDropped;

    /** What the table needs from its node, and what it reports to it. */
    public interface Owner {

        /** Dial; answered by {@link #linkUp} or {@link #dialFailed} of the table. */
        void dial(DialRequest request);

        /** A peer is linked and was not before. */
        void linked(Peer peer);

        /** The link to a peer was lost and has been made again: what was in flight on it may be lost. */
        void relinked(Peer peer);

        /** The link to a peer was replaced by another one: what was sent on its data lanes may be lost. */
        void replaced(Peer peer);

        /**
         * The last link to a peer has ended and will not come back by itself.
         *
         * @param end how it ended; {@code LOST} with {@link CloseReason#IDLE} if it was not watched
         * @param refused whether it was dialled again and one side refused the other
         */
        void unlinked(NodeId peer, LinkEnd end, boolean refused);

        /** Compares two incarnations of a node: positive if the first is the later start, 0 if they are the same. */
        default int compareIncarnations(long incarnation, long other) {
            return Long.compare(incarnation, other);
        }

        /** As {@link TransportListener#minIdleMillis}. */
        default long minIdleMillis() {
            return 0;
        }

        /** A dial asked for by {@link LinkTable#connect} failed. */
        void connectFailed(NodeId peer, DialFailure failure);
    }

    /** A table without links. */
    public LinkTable(NodeId self, LinkConfig config, Loop loop, Owner owner) {
        this.tieBreaker = new LinkTieBreaker(self);
        this.config = config;
        this.superseded = new DrainingLinks(loop);
        this.owner = owner;
    }

    /** Links to a peer: ends in {@link Owner#linked}, at once if there is a link, or {@link Owner#connectFailed}. */
    public void connect(Peer peer) {
        PeerEntry entry = entries.computeIfAbsent(peer.node(), PeerEntry::new);
        if (entry.current != null) {
            owner.linked(entry.peer());
        } else if (entry.dial == null) {
            entry.dial(new DialRequest(peer.address(), peer.node(), 0, false, DIAL_TIMEOUT_MILLIS));
        }
    }

    /**
     * Links to a peer over other nodes, unless it is linked or redialled; ends as {@link #connect} does. The failure
     * of a direct dial that is already in flight is ignored then.
     */
    public void connect(Peer peer, Route over) {
        PeerEntry entry = entries.computeIfAbsent(peer.node(), PeerEntry::new);
        if (entry.current != null) {
            owner.linked(entry.peer());
        } else if (entry.lost == null
                && (entry.dial == null || entry.dial.route().isEmpty())) {
            entry.dial(DialRequest.over(over, peer.address(), 0, DIAL_TIMEOUT_MILLIS));
        }
    }

    /** Dials a linked peer once more; if it answers, the new link replaces the old one. */
    public void renew(NodeId node) {
        redial(node, current -> Optional.empty());
    }

    /**
     * As {@link #renew}, over the route that the link has now.
     *
     * @return the dial; empty if the peer is not linked, or is dialled already
     */
    public Optional<DialRequest> renewOnSameRoute(NodeId node) {
        return redial(node, Link::route);
    }

    private Optional<DialRequest> redial(NodeId node, Function<Link, Optional<Route>> routeOf) {
        PeerEntry entry = entries.get(node);
        if (entry == null || entry.current == null || entry.dial != null) {
            return Optional.empty();
        }
        Link current = entry.current;
        PeerAddress address = entry.peer().address();
        DialRequest dial = routeOf.apply(current)
                .map(route -> DialRequest.over(route, address, current.id(), DIAL_TIMEOUT_MILLIS))
                .orElseGet(() -> new DialRequest(address, node, current.id(), false, DIAL_TIMEOUT_MILLIS));
        entry.dial(dial);
        return Optional.of(dial);
    }

    /**
     * Ends every link to a peer that is no longer admitted, and the redial of a lost one; its frames are ignored from
     * now on. A dial that is in flight is left to fail.
     */
    public void evict(NodeId node) {
        List<Link> ended = new ArrayList<>(superseded.removeAll(node));
        PeerEntry entry = entries.get(node);
        boolean linked = entry != null && entry.isLinkedOrRedialled();
        if (entry != null && linked) {
            link(node).ifPresent(ended::add);
            entry.reset();
            if (entry.dial == null) {
                entries.remove(node);
            }
        }
        ended.forEach(link -> link.close(CloseReason.REJECTED));
        if (linked) {
            owner.unlinked(node, new LinkEnd(LinkEnd.By.US, CloseReason.REJECTED), false);
        }
    }

    /** As {@link #evict}, for all peers. */
    public void evictAll() {
        List.copyOf(entries.keySet()).forEach(this::evict);
    }

    /**
     * Sets whether the loss of that peer must be noticed and repaired at once; this also holds for links that replace
     * the current one.
     */
    public void watch(NodeId node, boolean on) {
        PeerEntry entry = entries.get(node);
        if (entry == null || entry.watched == on) {
            return;
        }
        entry.watched = on;
        if (entry.current != null) {
            entry.current.watch(on);
        }
    }

    /**
     * Sends over the link to a peer, or as soon as it is redialled; if there is neither, the frame is dropped and
     * counted.
     */
    public void send(NodeId to, Frame frame) {
        PeerEntry entry = entries.get(to);
        if (entry != null && entry.current != null) {
            entry.current.send(frame);
        } else if (entry != null && entry.lost != null && entry.waiting.hasCapacity(frame)) {
            entry.waiting.add(frame);
        } else {
            framesDropped++;
        }
    }

    /** The link to a peer that carries frames now. */
    public Optional<Link> link(NodeId node) {
        PeerEntry entry = entries.get(node);
        return entry == null ? Optional.empty() : Optional.ofNullable(entry.current);
    }

    /** Every link that carries frames now. */
    public Collection<Link> links() {
        List<Link> links = new ArrayList<>(entries.size());
        for (PeerEntry entry : entries.values()) {
            if (entry.current != null) {
                links.add(entry.current);
            }
        }
        return links;
    }

    /**
     * Whether frames of that link are still accepted: it is the current one, or a superseded one that is being drained.
     */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    public boolean accepts(Link link) {
        return superseded.contains(link)
                || link(link.peer()).filter(current -> current == link).isPresent();
    }

    /** Whether a peer that authenticates now belongs to an earlier start than the one that is linked. */
    public boolean isStale(NodeId node, Session session) {
        PeerEntry entry = entries.get(node);
        return entry != null && entry.isLinkedOrRedialled() && entry.compareIncarnation(session, null) < 0;
    }

    /** Frames that were dropped because there was no link. */
    public long framesDropped() {
        return framesDropped;
    }

    /** A link came up; see {@link TransportListener#linkUp}. */
    public void linkUp(Link link, @Nullable DialRequest dial) {
        PeerEntry entry = entries.computeIfAbsent(link.peer(), PeerEntry::new);
        if (entry.dial == dial) {
            entry.dial = null;
        }
        if (!entry.isLinkedOrRedialled()) {
            entry.adopt(link);
            owner.linked(entry.peer());
            return;
        }
        int age = entry.compareIncarnation(link.session(), dial);
        if (age < 0) {
            link.close(CloseReason.STALE_INCARNATION);
        } else if (age > 0) {
            replaceIncarnation(entry, link);
        } else if (entry.current == null) {
            entry.adopt(link);
            owner.relinked(entry.peer());
        } else {
            arbitrate(entry, entry.current, link, dial);
        }
    }

    /** A dial failed; see {@link TransportListener#dialFailed}. */
    public void dialFailed(DialRequest dial, DialFailure failure) {
        NodeId node = dial.expected();
        PeerEntry entry = node == null ? null : entries.get(node);
        if (entry == null || entry.dial != dial) {
            return;
        }
        entry.dial = null;
        if (entry.current != null) {
            return;
        }
        entries.remove(entry.node);
        if (entry.lost != null) {
            entry.dropWaiting();
            owner.unlinked(entry.node, entry.lost, failure.responded());
        } else {
            owner.connectFailed(entry.node, failure);
        }
    }

    /** A link ended; see {@link TransportListener#linkDown}. */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    public void linkDown(Link link, LinkEnd end) {
        superseded.remove(link);
        PeerEntry entry = entries.get(link.peer());
        if (entry == null || entry.current != link) {
            return;
        }
        entry.current = null;
        if (entry.watched && end.isRecoverable()) {
            entry.lost = end;
            if (entry.dial == null) {
                entry.dial(new DialRequest(
                        entry.peer().address(),
                        entry.node,
                        link.id(),
                        owner.minIdleMillis() == 0, // racing would only add to an overload
                        config.redialBoundMillis(link.statistics().rttNanos())));
            }
            return;
        }
        if (entry.dial == null) {
            entries.remove(entry.node);
        }
        boolean idledOut = !entry.watched && end.by() == LinkEnd.By.LOST;
        owner.unlinked(entry.node, idledOut ? new LinkEnd(LinkEnd.By.LOST, CloseReason.IDLE) : end, false);
    }

    private void replaceIncarnation(PeerEntry entry, Link link) {
        Link old = entry.current;
        entry.reset();
        owner.unlinked(entry.node, new LinkEnd(LinkEnd.By.LOST, CloseReason.STALE_INCARNATION), false);
        entry.adopt(link);
        owner.linked(entry.peer());
        if (old != null) {
            old.close(CloseReason.STALE_INCARNATION);
        }
    }

    private void arbitrate(PeerEntry entry, Link current, Link link, @Nullable DialRequest dial) {
        if (tieBreaker.replaces(link, dial, current)) {
            entry.adopt(link);
            superseded.add(current);
            owner.replaced(entry.peer());
        } else {
            superseded.add(link);
        }
    }

    /** The state for one peer. */
    private final class PeerEntry {

        private final NodeId node;
        private final RedialBuffer waiting = new RedialBuffer();
        private @Nullable Link current;
        private @Nullable DialRequest dial;
        /** How the link ended that is being redialled; null unless it is. */
        private @Nullable LinkEnd lost;

        private @Nullable PeerAddress address;
        private long incarnation;
        private boolean watched;

        PeerEntry(NodeId node) {
            this.node = node;
        }

        boolean isLinkedOrRedialled() {
            return current != null || lost != null;
        }

        /**
         * Positive if that session belongs to a later start of the peer than the one that is linked, negative if to an
         * earlier one.
         */
        int compareIncarnation(Session session, @Nullable DialRequest dial) {
            int age = owner.compareIncarnations(session.incarnation(), incarnation);
            // A later start with a smaller incarnation: the peer's clock was ahead. If the peer dialled and names the
            // current link, it is still the same process; if this node dialled, that is likely.
            boolean clockCorrected = age > 0 && session.incarnation() < incarnation;
            boolean same = current != null
                    && (session.replaces() == current.id()
                            || (clockCorrected && dial != null && dial.replaces() == current.id()));
            return same ? 0 : age;
        }

        Peer peer() {
            if (address == null) {
                throw new IllegalStateException(node + " was never linked");
            }
            return new Peer(node, address);
        }

        /** The peer is neither linked nor redialled any more. */
        void reset() {
            current = null;
            lost = null;
            dropWaiting();
            watched = false;
        }

        void dropWaiting() {
            framesDropped += waiting.clear();
        }

        void dial(DialRequest request) {
            dial = request;
            owner.dial(request);
        }

        void adopt(Link link) {
            current = link;
            lost = null;
            address = link.session().address();
            incarnation = link.session().incarnation();
            if (watched) {
                link.watch(true);
            }
            waiting.flushTo(link);
        }
    }
}
