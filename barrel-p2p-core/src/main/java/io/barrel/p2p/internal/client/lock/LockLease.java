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
 * call of the arbiter writes the volatile end of the minimum duration.
 */
final class LockLease {

    private final Leases leases;
    private final LockPort node;
    private final String name;
    private final String holder;

    /** Until when the lock is held even if it is released, by the monotonic clock. */
    private volatile long atLeastUntil = Long.MIN_VALUE;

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
                request -> leases.arbiter().acquire(request, 1).thenApply(OptionalLong::isPresent));
    }

    CompletableFuture<Result> extend(long atMostMillis, long atLeastMillis) {
        return hold(atMostMillis, atLeastMillis, leases.arbiter()::renew);
    }

    private CompletableFuture<Result> hold(
            long atMostMillis, long atLeastMillis, Function<LeaseRequest, CompletableFuture<Boolean>> call) {
        long sentAt = node.now();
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

    /** Ends the lease when its minimum duration is over. Returns whether the arbiter has answered. */
    CompletableFuture<Boolean> release() {
        long now = node.now();
        long until = atLeastUntil;
        return now < until
                ? leases.arbiter().renew(request(until - now)).handle((renewed, failure) -> failure == null)
                : releaseNow();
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
