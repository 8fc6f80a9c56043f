package io.barrel.p2p.transport;

import io.barrel.p2p.wire.Frame;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.p2p.wire.Route;
import io.barrel.p2p.wire.Session;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds one link per peer (docs/protocol.md, section 4): resolves duplicate links, redials a lost watched link before
 * it reports the loss, and buffers frames meanwhile. Confined to the loop; does no I/O of its own.
 */
public final class LinkTable {

    /**
     * Timeout of a first dial in milliseconds: survives one lost Initial, which QUIC retransmits after a second (RFC
     * 9002, 6.2.2).
     */
    static final long DIAL_BOUND = 3_000;

    private final LinkConfig config;
    private final Owner owner;
    private final Map<NodeId, Pair> pairs = new LinkedHashMap<>();
    private final LinkChoice choice;
    private final Superseded superseded;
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
        default int compareLives(long incarnation, long other) {
            return Long.compare(incarnation, other);
        }

        /** A dial asked for by {@link LinkTable#connect} failed. */
        void connectFailed(NodeId peer, DialFailure failure);
    }

    /** A table without links. */
    public LinkTable(NodeId self, LinkConfig config, Loop loop, Owner owner) {
        this.choice = new LinkChoice(self);
        this.config = config;
        this.superseded = new Superseded(loop);
        this.owner = owner;
    }

    /** Links to a peer: ends in {@link Owner#linked}, at once if there is a link, or {@link Owner#connectFailed}. */
    public void connect(Peer peer) {
        Pair pair = pairs.computeIfAbsent(peer.node(), Pair::new);
        if (pair.current != null) {
            owner.linked(pair.peer());
        } else if (pair.dial == null) {
            pair.dial(new DialRequest(peer.address(), peer.node(), 0, false, DIAL_BOUND));
        }
    }

    /**
     * Links to a peer over other nodes, unless it is linked or redialled; ends as {@link #connect} does. The failure
     * of a direct dial that is already in flight is ignored then.
     */
    public void connect(Peer peer, Route over) {
        Pair pair = pairs.computeIfAbsent(peer.node(), Pair::new);
        if (pair.current != null) {
            owner.linked(pair.peer());
        } else if (pair.lost == null && (pair.dial == null || pair.dial.route().isEmpty())) {
            pair.dial(DialRequest.over(over, peer.address(), 0, DIAL_BOUND));
        }
    }

    /** Dials a linked peer once more; if it answers, the new link replaces the old one. */
    public void renew(NodeId node) {
        dialAgain(node, current -> Optional.empty());
    }

    /**
     * As {@link #renew}, over the route that the link has now.
     *
     * @return the dial; empty if the peer is not linked, or is dialled already
     */
    public Optional<DialRequest> remake(NodeId node) {
        return dialAgain(node, Link::route);
    }

    private Optional<DialRequest> dialAgain(NodeId node, Function<Link, Optional<Route>> way) {
        Pair pair = pairs.get(node);
        if (pair == null || pair.current == null || pair.dial != null) {
            return Optional.empty();
        }
        Link current = pair.current;
        PeerAddress address = pair.peer().address();
        DialRequest dial = way.apply(current)
                .map(route -> DialRequest.over(route, address, current.id(), DIAL_BOUND))
                .orElseGet(() -> new DialRequest(address, node, current.id(), false, DIAL_BOUND));
        pair.dial(dial);
        return Optional.of(dial);
    }

    /**
     * Ends every link to a peer that is no longer admitted, and the redial of a lost one; its frames are ignored from
     * now on. A dial that is in flight is left to fail.
     */
    public void expel(NodeId node) {
        List<Link> ended = new ArrayList<>(superseded.removeAll(node));
        Pair pair = pairs.get(node);
        boolean linked = pair != null && pair.isLinkedOrRedialled();
        if (pair != null && linked) {
            link(node).ifPresent(ended::add);
            pair.leave();
            if (pair.dial == null) {
                pairs.remove(node);
            }
        }
        ended.forEach(link -> link.close(CloseReason.REJECTED));
        if (linked) {
            owner.unlinked(node, new LinkEnd(LinkEnd.By.US, CloseReason.REJECTED), false);
        }
    }

    /**
     * Sets whether the loss of that peer must be noticed and repaired at once; this also holds for links that replace
     * the current one.
     */
    public void watch(NodeId node, boolean on) {
        Pair pair = pairs.get(node);
        if (pair == null || pair.watched == on) {
            return;
        }
        pair.watched = on;
        if (pair.current != null) {
            pair.current.watch(on);
        }
    }

    /**
     * Sends over the link to a peer, or as soon as it is redialled; if there is neither, the frame is dropped and
     * counted.
     */
    public void send(NodeId to, Frame frame) {
        Pair pair = pairs.get(to);
        if (pair != null && pair.current != null) {
            pair.current.send(frame);
        } else if (pair != null && pair.lost != null && pair.waiting.hasRoom(frame)) {
            pair.waiting.add(frame);
        } else {
            framesDropped++;
        }
    }

    /** The link to a peer that carries frames now. */
    public Optional<Link> link(NodeId node) {
        Pair pair = pairs.get(node);
        return pair == null ? Optional.empty() : Optional.ofNullable(pair.current);
    }

    /** Every link that carries frames now. */
    public Collection<Link> links() {
        List<Link> links = new ArrayList<>(pairs.size());
        for (Pair pair : pairs.values()) {
            if (pair.current != null) {
                links.add(pair.current);
            }
        }
        return links;
    }

    /**
     * Whether frames of that link are still accepted: it is the current one, or a superseded one that is being drained.
     */
    public boolean accepts(Link link) {
        return superseded.contains(link)
                || link(link.peer()).filter(current -> current == link).isPresent();
    }

    /** Whether a peer that authenticates now belongs to an earlier start than the one that is linked. */
    public boolean isStale(NodeId node, Session session) {
        Pair pair = pairs.get(node);
        return pair != null && pair.isLinkedOrRedialled() && pair.age(session, null) < 0;
    }

    /** Frames that were dropped because there was no link. */
    public long framesDropped() {
        return framesDropped;
    }

    /** A link came up; see {@link TransportListener#linkUp}. */
    public void linkUp(Link link, @Nullable DialRequest dial) {
        Pair pair = pairs.computeIfAbsent(link.peer(), Pair::new);
        if (pair.dial == dial) {
            pair.dial = null;
        }
        if (!pair.isLinkedOrRedialled()) {
            pair.take(link);
            owner.linked(pair.peer());
            return;
        }
        int age = pair.age(link.session(), dial);
        if (age < 0) {
            link.close(CloseReason.STALE_INCARNATION);
        } else if (age > 0) {
            reincarnate(pair, link);
        } else if (pair.current == null) {
            pair.take(link);
            owner.relinked(pair.peer());
        } else {
            arbitrate(pair, pair.current, link, dial);
        }
    }

    /** A dial failed; see {@link TransportListener#dialFailed}. */
    public void dialFailed(DialRequest dial, DialFailure failure) {
        NodeId node = dial.expected();
        Pair pair = node == null ? null : pairs.get(node);
        if (pair == null || pair.dial != dial) {
            return;
        }
        pair.dial = null;
        if (pair.current != null) {
            return;
        }
        pairs.remove(pair.node);
        if (pair.lost != null) {
            pair.dropWaiting();
            owner.unlinked(pair.node, pair.lost, failure.answered());
        } else {
            owner.connectFailed(pair.node, failure);
        }
    }

    /** A link ended; see {@link TransportListener#linkDown}. */
    public void linkDown(Link link, LinkEnd end) {
        superseded.remove(link);
        Pair pair = pairs.get(link.peer());
        if (pair == null || pair.current != link) {
            return;
        }
        pair.current = null;
        if (pair.watched && end.mayCarryOn()) {
            pair.lost = end;
            if (pair.dial == null) {
                pair.dial(new DialRequest(
                        pair.peer().address(),
                        pair.node,
                        link.id(),
                        true,
                        config.redialBoundMillis(link.statistics().rttNanos())));
            }
            return;
        }
        if (pair.dial == null) {
            pairs.remove(pair.node);
        }
        boolean fellSilent = !pair.watched && end.by() == LinkEnd.By.LOST;
        owner.unlinked(pair.node, fellSilent ? new LinkEnd(LinkEnd.By.LOST, CloseReason.IDLE) : end, false);
    }

    private void reincarnate(Pair pair, Link link) {
        Link old = pair.current;
        pair.leave();
        owner.unlinked(pair.node, new LinkEnd(LinkEnd.By.LOST, CloseReason.STALE_INCARNATION), false);
        pair.take(link);
        owner.linked(pair.peer());
        if (old != null) {
            old.close(CloseReason.STALE_INCARNATION);
        }
    }

    private void arbitrate(Pair pair, Link current, Link link, @Nullable DialRequest dial) {
        if (choice.replaces(link, dial, current)) {
            pair.take(link);
            superseded.add(current);
            owner.replaced(pair.peer());
        } else {
            superseded.add(link);
        }
    }

    /** The state for one peer. */
    private final class Pair {

        private final NodeId node;
        private final WaitingFrames waiting = new WaitingFrames();
        private @Nullable Link current;
        private @Nullable DialRequest dial;
        /** How the link ended that is being redialled; null unless it is. */
        private @Nullable LinkEnd lost;

        private @Nullable PeerAddress address;
        private long incarnation;
        private boolean watched;

        Pair(NodeId node) {
            this.node = node;
        }

        boolean isLinkedOrRedialled() {
            return current != null || lost != null;
        }

        /**
         * Positive if that session belongs to a later start of the peer than the one that is linked, negative if to an
         * earlier one.
         */
        int age(Session session, @Nullable DialRequest dial) {
            int age = owner.compareLives(session.incarnation(), incarnation);
            // Its clock was ahead. If it dialled and knows the link, it is still the same process; if it was dialled,
            // that is likely.
            boolean setRight = age > 0 && session.incarnation() < incarnation;
            boolean same = current != null
                    && (session.replaces() == current.id()
                            || (setRight && dial != null && dial.replaces() == current.id()));
            return same ? 0 : age;
        }

        Peer peer() {
            if (address == null) {
                throw new IllegalStateException(node + " was never linked");
            }
            return new Peer(node, address);
        }

        /** It is neither linked nor redialled any more. */
        void leave() {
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

        void take(Link link) {
            current = link;
            lost = null;
            address = link.session().address();
            incarnation = link.session().incarnation();
            if (watched) {
                link.watch(true);
            }
            waiting.sendOver(link);
        }
    }
}
