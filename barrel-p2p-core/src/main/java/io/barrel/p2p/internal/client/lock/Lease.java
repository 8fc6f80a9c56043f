package io.barrel.p2p.internal.client.lock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One request for a lock, and the lock if it is granted.
 *
 * <p>Any thread may call it, one call at a time, and no method blocks. Only the loop writes its volatile deadlines. All
 * futures complete, at the latest when the node stops, and may do so on its loop: stages must not block.
 */
public final class Lease {

    private static final Duration MAX_DURATION = Duration.ofDays(36_500);

    /** The result of a request. */
    public enum Result {
        /** It was applied. */
        DONE,
        /** Somebody else has the lock, it has ended, or this node takes no part in its cluster. */
        REFUSED,
        /** No node has decided in time, or this node has stopped. */
        UNDECIDED
    }

    private final Locks locks;
    private final String name;
    private final long token;
    private final CompletableFuture<Result> granted;
    private final @Nullable LockLease exclusive;
    private final CompletableFuture<Result> acquired;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** By the monotonic clock of the loop; null until it is granted. Volatile because the loop changes at a restart. */
    volatile @Nullable LeaseDeadlines deadlines;

    /** Whether the request is to end as soon as it can. On the loop. */
    boolean withdrawn;

    /** Until when the lock is held at most, and at least. */
    record LeaseDeadlines(long atMostUntil, long atLeastUntil) {}

    Lease(Locks locks, String name, long token, CompletableFuture<Result> granted) {
        this(locks, name, token, granted, granted, null);
    }

    /** With a lease of the arbiter if {@code exclusive} is not null. The caller completes {@code acquired}. */
    Lease(
            Locks locks,
            String name,
            long token,
            CompletableFuture<Result> granted,
            CompletableFuture<Result> acquired,
            @Nullable LockLease exclusive) {
        this.acquired = acquired;
        this.exclusive = exclusive;
        this.locks = locks;
        this.name = name;
        this.token = token;
        this.granted = granted;
    }

    String name() {
        return name;
    }

    long token() {
        return token;
    }

    /** Refuses a request that no leader has seen, which also ends it. */
    void refuse() {
        decision().complete(Result.REFUSED);
        end().complete(null);
    }

    /** Whether it needs a lease of the arbiter. */
    boolean isExclusive() {
        return exclusive != null;
    }

    /**
     * Whether this node got the lock. Fails with {@link IllegalStateException} if there is no capacity for it, on this
     * node or in the cluster. A test that waits for it in virtual time lets that time pass.
     */
    public CompletableFuture<Result> granted() {
        return acquired;
    }

    /** Whether the cluster has granted it. An exclusive lock also needs its lease. */
    CompletableFuture<Result> decision() {
        return granted;
    }

    /** Gives the lock new durations, which count from now; {@link Result#REFUSED} if it has ended. */
    public CompletableFuture<Result> extend(Duration atMost, Duration atLeast) {
        CompletableFuture<Result> extended =
                locks.call((requests, result) -> requests.extend(this, millis(atMost), millis(atLeast), result));
        LockLease lease = exclusive;
        return lease == null
                ? extended
                : locks.awaitable(extended.thenCompose(result -> result == Result.DONE
                        ? lease.extend(millis(atMost), millis(atLeast))
                        : CompletableFuture.completedFuture(result)));
    }

    /**
     * Ends the lock, now or when its minimum duration is over.
     *
     * @return {@link Result#REFUSED} if another node got the lock before its end, which an exclusive lock rules out
     */
    public CompletableFuture<Result> release() {
        // The lease goes first, so that it is free when the cluster grants the lock again.
        return exclusive == null
                ? releaseGrant()
                : locks.awaitable(exclusive
                        .release()
                        .thenCompose(
                                answered -> releaseGrant().thenApply(result -> answered ? result : Result.UNDECIDED)));
    }

    private CompletableFuture<Result> releaseGrant() {
        return locks.call((requests, result) -> requests.release(this, result));
    }

    /** The caller no longer wants the lock. If it is or gets granted, it is released without a minimum duration. */
    @SuppressWarnings("FutureReturnValueIgnored") // a lease that is not released expires
    public void cancel() {
        LockLease lease = exclusive;
        if (lease != null) {
            acquired.thenAccept(result -> {
                if (result == Result.DONE) {
                    // The cluster may have been asked only after the cancellation below.
                    lease.cancel().thenRun(this::cancelGrant);
                }
            });
        }
        cancelGrant();
    }

    private void cancelGrant() {
        locks.post(machine -> machine.requests().cancel(this));
    }

    /** Stops waiting for a leader. A request that may have been granted goes on for 10 s at most. */
    public void withdraw() {
        locks.post(machine -> machine.requests().withdraw(this));
    }

    /** Completes when this node does not wait for the lock or hold it any more. */
    public CompletionStage<Void> ended() {
        return ended.minimalCompletionStage();
    }

    CompletableFuture<Void> end() {
        return ended;
    }

    /** A duration in milliseconds, rounded up; from none to a hundred years. */
    static long millis(Duration duration) {
        return duration.isNegative()
                ? 0
                : (duration.compareTo(MAX_DURATION) < 0 ? duration : MAX_DURATION)
                        .plusNanos(999_999)
                        .toMillis();
    }
}
