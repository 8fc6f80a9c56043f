package io.barrel.p2p.links;

import io.barrel.p2p.transport.CloseReason;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.LinkTable;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Dials members to check that they are alive, and closes the link again. Confined to the loop. */
public final class Probes {

    private final LinkTable links;
    private final Loop loop;
    private final Predicate<NodeId> needed;
    private final BiConsumer<NodeId, Boolean> ended;
    /** The members that are being dialled, and whether the link is kept. */
    private final Map<NodeId, Boolean> open = new HashMap<>();

    /**
     * Probes over these links.
     *
     * @param needed whether a link to a node is needed for more than the probe
     * @param ended called when a probe ends, with whether it reached the node
     */
    public Probes(LinkTable links, Loop loop, Predicate<NodeId> needed, BiConsumer<NodeId, Boolean> ended) {
        this.links = links;
        this.loop = loop;
        this.needed = needed;
        this.ended = ended;
    }

    /** Dials a member; keeps the link if {@code lasting}. */
    public void probe(Peer peer, boolean lasting) {
        open.merge(peer.node(), lasting, Boolean::logicalOr);
        // Not within this call, because an existing link would be reported at once.
        loop.execute(() -> links.connect(peer));
    }

    /** A node is linked. */
    public void linked(NodeId node) {
        Boolean lasting = open.remove(node);
        if (lasting != null) {
            ended.accept(node, true);
            if (!lasting && !needed.test(node)) {
                links.link(node).ifPresent(Probes::hangUp);
            }
        }
    }

    private static void hangUp(Link link) {
        link.close(CloseReason.IDLE);
    }

    /**
     * There is no link to a node.
     *
     * @param answered whether the node is alive nevertheless
     */
    public void failed(NodeId node, boolean answered) {
        if (open.remove(node) != null) {
            ended.accept(node, answered);
        }
    }
}
