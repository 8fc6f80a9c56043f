package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.client.lease.Leases;
import io.barrel.p2p.internal.client.lock.Lease.Result;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The lease that an exclusive lock needs beside the grant of the cluster. It is not renewed, but lasts for the maximum
 * duration of the lock, as a row of ShedLock's table does: a task cannot be told that its lock has ended.
 *
 * <p>Any thread may call it, one call at a time; no method blocks, and no future fails. The thread that completes a
 * call of the arbiter writes the volatile times.
 */
final class LockLease {

    /** The time between two attempts to end a lease while the arbiter fails. */
    private static final long RETRY_MILLIS = 2_000;

    private final Leases leases;
    private final LockPort node;
    private final String name;
    private final String holder;

    /** Until when the lock is held even if it is released, by the monotonic clock. */
    private volatile long atLeastUntil = Long.MIN_VALUE;

    /** When the lease ends by itself if the arbiter has applied every call, by the monotonic clock. */
    private volatile long atMostUntil = Long.MIN_VALUE;

    /** The lease of the grant with that token to that node. */
    LockLease(Leases leases, LockPort node, String lock, NodeId holder, long token) {
        this.leases = leases;
        this.node = node;
        this.name = "lock:" + lock;
        this.holder = holder + "/" + token;
    }

    CompletableFuture<Result> acquire(long atMostMillis, long atLeastMillis) {
        return hold(
                atMostMillis,
                atLeastMillis,
                request -> leases.arbiter()
                        .acquire(request, 1)
                        .thenApply(OptionalLong::isPresent)
                        .whenComplete((granted, failure) -> {
                            if (failure != null) {
                                // The arbiter may have granted it all the same.
                                releaseLater();
                            }
                        }));
    }

    CompletableFuture<Result> extend(long atMostMillis, long atLeastMillis) {
        return hold(atMostMillis, atLeastMillis, leases.arbiter()::renew);
    }

    private CompletableFuture<Result> hold(
            long atMostMillis, long atLeastMillis, Function<LeaseRequest, CompletableFuture<Boolean>> call) {
        long sentAt = node.now();
        atMostUntil = Math.max(atMostUntil, sentAt + atMostMillis);
        return call.apply(request(atMostMillis)).handle((granted, failure) -> {
            if (failure != null) {
                leases.reportFailure(name, failure);
                return Result.REFUSED;
            }
            if (granted) {
                leases.onGranted(name);
            }
            if (!granted || node.now() - sentAt >= atMostMillis) {
                return Result.REFUSED;
            }
            atLeastUntil = sentAt + Math.min(atLeastMillis, atMostMillis);
            return Result.DONE;
        });
    }

    /**
     * Ends the lease when its minimum duration is over, and returns whether the arbiter has answered. If not, it tries
     * again, so that an outage does not block the lock for its maximum duration.
     */
    CompletableFuture<Boolean> release() {
        long now = node.now();
        long until = atLeastUntil;
        CompletableFuture<Boolean> released = now < until
                ? leases.arbiter().renew(request(until - now)).handle((renewed, failure) -> failure == null)
                : releaseNow();
        return released.thenApply(answered -> {
            if (!answered) {
                releaseLater();
            }
            return answered;
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // releasing does not fail
    private void releaseLater() {
        if (node.now() + RETRY_MILLIS < atMostUntil) {
            leases.schedule(RETRY_MILLIS, () -> release());
        }
    }

    /** As {@link #release}, without the minimum duration. */
    CompletableFuture<Boolean> cancel() {
        atLeastUntil = Long.MIN_VALUE;
        return release();
    }

    /** Ends the lease, if there is one. Returns whether the arbiter has answered. */
    CompletableFuture<Boolean> releaseNow() {
        return leases.arbiter().release(request(1));
    }

    /**
     * Whether the arbiter answers. After a failure, a release that has no effect finds that out, so that a node which
     * cannot get the lease does not take the lock, and with it the tick, from nodes that can.
     */
    CompletableFuture<Boolean> probe() {
        if (!leases.arbiter().isFailing()) {
            return CompletableFuture.completedFuture(true);
        }
        return releaseNow().thenApply(answered -> {
            if (!answered) {
                leases.reportFailure(name, new IllegalStateException("the arbiter still does not answer"));
            }
            return answered;
        });
    }

    private LeaseRequest request(long millis) {
        return leases.request(name, holder, Duration.ofMillis(Math.max(1, millis)));
    }
}
