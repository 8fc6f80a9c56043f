package io.barrel.p2p.internal.state.service;

import io.barrel.p2p.wire.NodeId;
import java.util.Map;

/**
 * The decoded entry of a service in the replica.
 *
 * @param service its name
 * @param node the node that offers it, or did
 * @param incarnation the incarnation of the node that wrote the entry
 * @param timestamp when the entry was written, by the hybrid clock of the node
 * @param offered whether it is offered, and not withdrawn
 * @param metadata its metadata
 * @param since since when it is offered, in milliseconds since 1970
 */
record ServiceEntry(
        String service,
        NodeId node,
        long incarnation,
        long timestamp,
        boolean offered,
        Map<String, String> metadata,
        long since) {

    ServiceEntry {
        metadata = Map.copyOf(metadata);
    }
}
