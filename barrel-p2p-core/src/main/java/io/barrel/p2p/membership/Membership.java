package io.barrel.p2p.membership;

import java.util.concurrent.CompletionStage;

/**
 * The overlay as this node sees it. Thread-safe; no method blocks. Cancelling or completing the future of a join or a
 * leave ends only the caller's wait.
 */
public interface Membership {

    /** The current views. Empty while the node is stopped. */
    Views views();

    /**
     * Joins through a contact ({@code name@host:port}, {@code host:port} or {@code dns:name[:port]}), also after a
     * {@link #leave}.
     *
     * @return completes with the views once the contact is a neighbour; fails with {@link JoinException} if it cannot
     *     be reached, refuses, or does not answer in time
     * @throws io.barrel.p2p.wire.MalformedInputException if {@code contact} has another form
     */
    CompletionStage<Views> join(String contact);

    /**
     * Leaves the cluster gracefully: notifies every neighbour, which sees a graceful {@code PeerDown}. The node keeps
     * running and accepts no neighbour until it joins again. Queued broadcasts are sent first, and
     * members forward its later ones.
     *
     * @return completes when the peers acknowledged or 500 ms after they were notified
     */
    CompletionStage<Views> leave();
}
