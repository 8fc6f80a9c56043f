package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.base.clock.NodeClock;
import io.barrel.p2p.internal.protocol.replica.StateGateway;
import java.time.Instant;

/** What the clients of seats need from a running node. Any thread. */
public interface ClaimPort extends StateGateway {

    /** The monotonic clock of the loop, in milliseconds. */
    long now();

    /** The node's time of day, in milliseconds since 1970. */
    long wallMillis();

    /** As {@link #wallMillis}, as precisely as the wall clock tells the time. */
    default Instant wallTime() {
        return Instant.ofEpochMilli(wallMillis());
    }

    /** Whether the wall clock has stepped, and it is not known yet which time is right. Writes wait meanwhile. */
    default boolean isTimeInDoubt() {
        return false;
    }

    /** What is known of the wall clock. */
    default NodeClock.Status clockStatus() {
        return NodeClock.Status.RIGHT;
    }

    /** A test kit has set the wall clock forward by so many milliseconds, while the loop was idle. */
    default void onTimeSkipped(long millis) {}

    /**
     * Runs a task that does not block after a delay, unless the node stops before.
     *
     * @return cancels the task
     */
    Runnable schedule(long delayMillis, Runnable task);
}
