package io.barrel.p2p.test.faults;

import io.barrel.p2p.wire.NodeId;

/**
 * An event as a node's process printed it.
 *
 * @param epochMillis when, by the machine's clock
 * @param type such as {@code up} or {@code down}; see {@link NodeMain}
 * @param peer the other node
 * @param detail the reason of a {@code down}, such as {@code nodedown}, or the service; may be empty
 */
record ProcessEvent(long epochMillis, String type, NodeId peer, String detail) {

    /** Reads what follows {@code event}. */
    static ProcessEvent parse(String text) {
        String[] parts = text.split(" ", -1);
        return new ProcessEvent(
                Long.parseLong(parts[0]), parts[1], NodeId.of(parts[2]), parts.length > 3 ? parts[3] : "");
    }

    /** Whether it reports that the peer failed. */
    boolean reportsFailureOf(NodeId node) {
        return peer.equals(node) && detail.equals("nodedown");
    }
}
