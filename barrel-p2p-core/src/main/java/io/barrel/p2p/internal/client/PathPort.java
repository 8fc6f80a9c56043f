package io.barrel.p2p.internal.client;

import io.barrel.p2p.path.Paths;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** What {@link PathsClient} needs from a running node. Any thread. */
public interface PathPort {

    /**
     * The paths to linked nodes, the shortest round trip first.
     *
     * @param filter which nodes are asked for; must not block
     */
    CompletableFuture<List<PeerPath>> paths(Predicate<NodeId> filter);

    /** Moves the link to a node to another port; see {@link Paths#migrate}. */
    CompletableFuture<PeerPath> migrate(NodeId peer, Duration timeout);
}
