package io.barrel.p2p.internal.runtime.link;

import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Dials members to check that they are alive, and closes the link again. Confined to the loop. */
public final class DialProber {

    /** The time between two keep-alives on a link that is not watched, in milliseconds. */
    static final long PING_MILLIS = 200;

    private final LinkTable links;
    private final Loop loop;
    private final long idleMillis;
    private final Predicate<NodeId> needed;
    private final BiConsumer<NodeId, Boolean> ended;
    /** The members that are being dialled, and whether the link is kept. */
    private final Map<NodeId, Boolean> inFlight = new HashMap<>();

    /** The members that are probed over a link that exists. */
    private final Map<NodeId, Ping> pinged = new HashMap<>();

    private record Ping(Peer peer, Link link, long since) {}

    /**
     * Probes over these links.
     *
     * @param idleTimeout silence after which a link is lost
     * @param needed whether a link to a node is needed for more than the probe
     * @param ended called when a probe ends, with whether it reached the node
     */
    public DialProber(
            LinkTable links,
            Loop loop,
            Duration idleTimeout,
            Predicate<NodeId> needed,
            BiConsumer<NodeId, Boolean> ended) {
        this.links = links;
        this.loop = loop;
        this.idleMillis = idleTimeout.toMillis();
        this.needed = needed;
        this.ended = ended;
    }

    /** Dials a member; keeps the link if {@code keepLink}. */
    public void probe(Peer peer, boolean keepLink) {
        inFlight.merge(peer.node(), keepLink, Boolean::logicalOr);
        // Not within this call, because an existing link would be reported at once.
        loop.execute(() -> begin(peer, keepLink));
    }

    /** Nothing monitors a link that is not watched, so it does not show that the member is alive. */
    private void begin(Peer peer, boolean keepLink) {
        Link link = links.link(peer.node()).orElse(null);
        if (link == null || !keepLink) {
            links.connect(peer);
        } else {
            Ping ping = new Ping(peer, link, loop.now());
            pinged.put(peer.node(), ping);
            send(ping);
        }
    }

    private void send(Ping ping) {
        ping.link().ping();
        loop.schedule(() -> check(ping), PING_MILLIS);
    }

    private void check(Ping ping) {
        NodeId node = ping.peer().node();
        if (!ping.equals(pinged.get(node))) {
            return;
        }
        long waited = loop.now() - ping.since();
        if (!isOnCurrentLink(ping) || ping.link().silenceMillis() < waited) {
            pinged.remove(node);
            links.connect(ping.peer());
        } else if (waited < idleMillis) {
            send(ping);
        } else {
            pinged.remove(node);
            ping.link().abort(CloseReason.IDLE);
        }
    }

    private boolean isOnCurrentLink(Ping ping) {
        return links.link(ping.peer().node()).filter(ping.link()::equals).isPresent();
    }

    /** A node is linked. A link that exists is reported again whenever somebody asks for it. */
    public void onLinked(NodeId node) {
        Ping ping = pinged.get(node);
        if (ping != null && isOnCurrentLink(ping)) {
            return;
        }
        pinged.remove(node);
        Boolean keepLink = inFlight.remove(node);
        if (keepLink != null) {
            ended.accept(node, true);
            if (!keepLink && !needed.test(node)) {
                links.link(node).ifPresent(DialProber::closeLink);
            }
        }
    }

    private static void closeLink(Link link) {
        link.close(CloseReason.IDLE);
    }

    /**
     * There is no link to a node.
     *
     * @param responded whether the node is alive nevertheless
     */
    public void onFailed(NodeId node, boolean responded) {
        pinged.remove(node);
        if (inFlight.remove(node) != null) {
            ended.accept(node, responded);
        }
    }

    /** The last link to a node has ended. If one of the two nodes has closed it, that says nothing about the member. */
    public void onUnlinked(NodeId node, LinkEnd end, boolean responded) {
        Ping ping = pinged.remove(node);
        if (ping != null && (end.by() == LinkEnd.By.US || end.by() == LinkEnd.By.PEER)) {
            loop.execute(() -> links.connect(ping.peer()));
        } else {
            onFailed(node, responded);
        }
    }
}
