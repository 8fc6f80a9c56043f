package io.barrel.p2p.internal.runtime.link;

import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Dials members to check that they are alive, and closes the link again. Confined to the loop. */
public final class DialProber {

    private final LinkTable links;
    private final Loop loop;
    private final Predicate<NodeId> needed;
    private final BiConsumer<NodeId, Boolean> ended;
    /** The members that are being dialled, and whether the link is kept. */
    private final Map<NodeId, Boolean> inFlight = new HashMap<>();

    /**
     * Probes over these links.
     *
     * @param needed whether a link to a node is needed for more than the probe
     * @param ended called when a probe ends, with whether it reached the node
     */
    public DialProber(LinkTable links, Loop loop, Predicate<NodeId> needed, BiConsumer<NodeId, Boolean> ended) {
        this.links = links;
        this.loop = loop;
        this.needed = needed;
        this.ended = ended;
    }

    /** Dials a member; keeps the link if {@code keepLink}. */
    public void probe(Peer peer, boolean keepLink) {
        inFlight.merge(peer.node(), keepLink, Boolean::logicalOr);
        // Not within this call, because an existing link would be reported at once.
        loop.execute(() -> links.connect(peer));
    }

    /** A node is linked. */
    public void onLinked(NodeId node) {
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
        if (inFlight.remove(node) != null) {
            ended.accept(node, responded);
        }
    }
}
