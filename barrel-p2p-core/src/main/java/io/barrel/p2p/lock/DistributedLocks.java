package io.barrel.p2p.lock;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Locks by key across the nodes of a {@linkplain io.barrel.p2p.scope.Scope scope} (docs/how-to/locks.md). A preview.
 * Thread-safe.
 *
 * <p>One node, the owner of a key, decides in memory and in one round trip. Waiters get a lock in the order of their
 * calls. A lock lasts until it is closed, or its node has stopped or is marked dead. After a pause or in a network
 * partition there may be two holders for a time, so protect writes with {@link DistributedLock#fence}.
 *
 * <p>A wait is the time that a call gives other holders. However short it is, the owner gets 5 s to answer, and the
 * first owner after the start of this node gets 30 s.
 *
 * @since 0.1.0+10
 */
public interface DistributedLocks {

    /** The maximum length of a key, in characters. */
    int MAX_KEY = 200;

    /** How many locks a node can hold or await at once. */
    int MAX_LOCKS = 10_000;

    /** The longest wait. */
    Duration MAX_WAIT = Duration.ofDays(1);

    /**
     * Blocks until this thread holds a lock. Reentrant: if the thread holds it already from this method or from
     * {@link #tryAcquire}, the lock lasts until all results are closed.
     *
     * @param key 1 to {@value #MAX_KEY} characters
     * @param wait 0 to {@link #MAX_WAIT}
     * @throws LockNotAcquiredException if the wait ends, nobody can decide, or the thread is interrupted
     * @throws LockLostException if the thread has acquired the lock before, and lost it
     * @throws IllegalArgumentException if the key or the wait is out of bounds
     */
    DistributedLock acquire(String key, Duration wait);

    /**
     * As {@link #acquire} without a wait. Blocks until the owner has answered.
     *
     * @return empty only if another caller holds the lock
     */
    Optional<DistributedLock> tryAcquire(String key);

    /**
     * As {@link #acquire}, but does not block, and is not reentrant. Cancelling or completing the returned future ends
     * the wait, and releases a lock that is granted meanwhile. Doing that to a stage that depends on it does not.
     *
     * @return completes with the lock, or fails with {@link LockNotAcquiredException}
     * @throws IllegalArgumentException if the key or the wait is out of bounds
     */
    CompletionStage<DistributedLock> acquireAsync(String key, Duration wait);
}
