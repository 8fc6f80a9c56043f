package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.protocol.hyparview.ViewState;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.transport.Connection;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the overlay, for application threads.
 *
 * @param views the machine's views
 * @param links the links that carry frames
 * @param node the state of the node
 * @param since when that state began, on the loop's clock
 * @param departed see {@link NodeInfo#departedPeers}
 */
record NodeSnapshot(ViewState views, List<Link> links, NodeState node, long since, int departed) {

    static NodeSnapshot initial(long now) {
        return new NodeSnapshot(new ViewState(List.of(), List.of()), List.of(), NodeState.JOINING, now, 0);
    }

    /**
     * The state that follows this one.
     *
     * @param left whether the node left on request
     * @param departed how many active peers are known to be gone, since the last one that fell silent
     * @param contacts how many contacts there were to try the last time; negative before that
     */
    NodeSnapshot next(ViewState views, Collection<Link> links, boolean left, int departed, int contacts, long now) {
        NodeState next = nodeState(views, left, departed > 0, contacts);
        return new NodeSnapshot(views, List.copyOf(links), next, next == node ? since : now, departed);
    }

    private NodeState nodeState(ViewState views, boolean left, boolean peersGone, int contacts) {
        if (left) {
            return NodeState.LEFT;
        }
        if (!views.active().isEmpty()) {
            return NodeState.JOINED;
        }
        if (!peersGone && (node == NodeState.ISOLATED || node == NodeState.JOINED)) {
            return NodeState.ISOLATED;
        }
        return contacts == 0 ? NodeState.ALONE : NodeState.JOINING;
    }

    /** Whether the node has no neighbour and looks for one. */
    boolean isSeekingNeighbour() {
        return node == NodeState.JOINING || node == NodeState.ALONE || node == NodeState.ISOLATED;
    }

    boolean isActive(NodeId node) {
        return views.active().stream().anyMatch(active -> active.peer().node().equals(node));
    }

    /**
     * The views in the form for users.
     *
     * @param now on the loop's clock
     * @param wall the same moment on the wall clock
     */
    Views views(HyParViewConfig config, long now, Instant wall) {
        return new Views(
                views.active().stream()
                        .map(active -> new Views.Active(
                                active.peer(),
                                wall.minusMillis(now - active.since()),
                                rtt(active.peer().node())))
                        .toList(),
                views.passive().stream()
                        .map(passive -> new Views.Passive(
                                passive.peer(), wall.minusMillis(now - passive.lastSeen()), passive.failures()))
                        .toList(),
                config.activeSize(),
                config.passiveSize());
    }

    List<Connection> connections() {
        return links.stream()
                .map(link -> new Connection(
                        link.peer(),
                        link.remoteAddress(),
                        link.route().map(Route::via).orElse(List.of()),
                        link.dialled(),
                        isActive(link.peer()),
                        link.assurance(),
                        link.session().incarnation(),
                        link.statistics()))
                .sorted(Comparator.comparing((Connection connection) ->
                                connection.statistics().since())
                        .reversed())
                .toList();
    }

    private @Nullable Duration rtt(NodeId node) {
        long nanos = rttNanos(node);
        return nanos == 0 ? null : Duration.ofNanos(nanos);
    }

    /** The round-trip time to a peer; 0 if it is not linked or was not measured yet. */
    long rttNanos(NodeId node) {
        for (Link link : links) {
            if (link.peer().equals(node)) {
                return link.statistics().rttNanos();
            }
        }
        return 0;
    }
}
