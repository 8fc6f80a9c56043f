package io.barrel.p2p.path;

import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The network between this node and the nodes it is linked to, neighbours and others, as QUIC measures it. Queries do
 * not open links. Thread-safe; nothing blocks.
 */
public interface Paths {

    /**
     * The paths to all linked nodes at this moment, the shortest round trip first.
     *
     * @return completes with an empty list while the node is stopped; fails with {@link IllegalStateException} if it
     *     stops meanwhile, or if 64 callers are already waiting
     */
    CompletionStage<List<PeerPath>> all();

    /**
     * The path to one node.
     *
     * @return completes with an empty value if this node has no link to that one; fails as {@link #all} does
     */
    CompletionStage<Optional<PeerPath>> to(NodeId peer);

    /**
     * Moves the link to one node to another UDP port: any free one of the node that opened the link. It does not end,
     * and nothing is lost: data in flight arrives a little later. If the nodes do not reach each other at the new port,
     * the link goes back to the former one. If that node is bound to every address of its host, the operating system
     * picks the one that packets leave from.
     *
     * <p>A link can be moved 40 times, and 256 links of a node can have a port of their own.
     *
     * @param timeout how long to wait, 1 ms to 1 minute. A port where nothing arrives is given up after half of the
     *     idle timeout of links, so that neither node considers the other lost
     * @return completes with the path that the link has then; fails with {@link MigrationException}
     * @throws IllegalArgumentException if the timeout is out of bounds
     */
    CompletionStage<PeerPath> migrate(NodeId peer, Duration timeout);
}
