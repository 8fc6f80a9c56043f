package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.wire.NodeId;

/** An event that a {@link Router} handles. */
sealed interface RouterInput {

    /** This node needs a route to a node; answered by {@code Found} or {@code NotFound}. */
    record Find(NodeId target) implements RouterInput {}

    /** Another node asks for a route. */
    record RequestReceived(NodeId from, RelayMessage.Request request) implements RouterInput {}

    /** Another node answers a request for a route. */
    record ReplyReceived(NodeId from, RelayMessage.Reply reply) implements RouterInput {}

    /** A {@code Connect} has ended. */
    record Connected(NodeId node, boolean linked) implements RouterInput {}

    /** A route does not work, or not any more. */
    record Broken(Route route) implements RouterInput {}

    /** A timer fired. */
    record TimerFired(RouterTimer timer) implements RouterInput {}
}
