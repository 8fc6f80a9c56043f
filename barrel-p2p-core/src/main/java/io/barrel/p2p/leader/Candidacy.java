package io.barrel.p2p.leader;

import io.barrel.p2p.event.Subscription;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The participation of this node in an election. It lasts until it is closed, even if the node is stopped and started
 * again. Thread-safe.
 */
public interface Candidacy extends AutoCloseable {

    /** The name of the election. */
    String election();

    /** The guarantee with which this node takes part. */
    Guarantee guarantee();

    /** The leadership of this node; empty if it is not the leader now. */
    Optional<Leadership> leadership();

    /** Calls a listener with the current state, and again whenever it has changed. */
    Subscription listen(LeadershipListener listener);

    /**
     * Waits until the election is decided. Afterwards {@link #leadership} shows whether this node or another one is the
     * leader. There is no leader for a while after the start of a node, and during a failover.
     *
     * @param maxVacancy how long the election may have been without a leader, 0 to a day. It is counted from the start
     *     of this node or the loss of the last leader, not from this call, so repeated calls do not wait longer in
     *     total
     * @return completes when a leader is elected; immediately if there is one. Fails with a
     *     {@link java.util.concurrent.TimeoutException} that names the cause if there has been no leader for
     *     {@code maxVacancy}, and with an {@link IllegalStateException} if this node is not running or stops. Cancel
     *     its {@link CompletionStage#toCompletableFuture future} to stop waiting
     * @throws IllegalArgumentException if the duration is out of bounds
     */
    CompletionStage<Void> decided(Duration maxVacancy);

    /**
     * Gives up the leadership if this node leads, and does not stand as a candidate for a while. If there is no other
     * candidate, there is no leader during that time.
     *
     * @param abstain how long this node is not a candidate, 0 to a day
     * @return completes when other nodes have been notified; at once if this node does not lead
     */
    CompletionStage<Void> resign(Duration abstain);

    /** Withdraws from the election. If this node leads, another candidate takes over at once. */
    @Override
    void close();
}
