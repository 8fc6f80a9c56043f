package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.wire.NodeId;

/** An action that a {@link Router} asks for. */
sealed interface RouterOutput {

    /** Link to a node directly, not over others; answered by {@link Router#onConnected}. */
    record LinkNeeded(NodeId node) implements RouterOutput {}

    /** A route was found. */
    record Found(Route route) implements RouterOutput {}

    /** No node that was asked knows a route. */
    record NotFound(NodeId target) implements RouterOutput {}

    /** A request of another node was not handled, because too many are. */
    record Dropped(NodeId from) implements RouterOutput {}
}
