package io.barrel.p2p.relay;

import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Route;

/** An action that a {@link Router} asks for. */
public sealed interface RouterOutput extends ProtocolOutput {

    /** Link to a node directly, not over others; answered by {@code Connected}. */
    record LinkNeeded(NodeId node) implements RouterOutput {}

    /** A route was found. */
    record Found(Route route) implements RouterOutput {}

    /** No node that was asked knows a route. */
    record NotFound(NodeId target) implements RouterOutput {}

    /** A request of another node was not handled, because too many are. */
    record Dropped(NodeId from) implements RouterOutput {}
}
