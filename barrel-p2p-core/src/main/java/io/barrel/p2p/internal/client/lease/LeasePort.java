package io.barrel.p2p.internal.client.lease;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.wire.NodeId;
import java.util.concurrent.CompletableFuture;

/** What {@link Leases} need from a running node. Any thread. */
public interface LeasePort extends ClaimPort {

    /** The name of the node. */
    NodeId name();

    /** Publishes an event to the application. */
    void publishEvent(NodeEvent event);

    /** Whether the node keeps its durable states in a database too. */
    boolean hasSharedStore();

    /** Whether another node runs and uses the database, but cannot be reached. */
    boolean isSplit();

    /** Whether the shared store may have writers that are no members: a split is proven, or this node has no peer. */
    boolean mayBeSplit();

    /**
     * Completes when the durable states and the shared store each have what the other had at this call. Fails if that
     * takes too long, or the node stops.
     */
    CompletableFuture<Void> reconcile();
}
