package io.barrel.p2p.internal.client.shard;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.base.clock.Backoff;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.shard.ShardListenerInvoker.Method;
import io.barrel.p2p.shard.ShardListener;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one partition on this node, across all its acquisitions. Decides which listener method is called
 * next. Calls are sequential, except that {@code lost} does not wait for {@code releasing}.
 *
 * <p>The loop, the {@code -shards} threads and the threads that close the group or stop the node drive it. Its monitor
 * guards its state, and is not held while the listener is called; any thread reads the volatile fence without it.
 */
final class LocalPartition {

    /** How long a hand-over waits for {@code lost} to return. */
    static final long LOST_MILLIS = 1_000;

    /** The backoff after {@code acquired} has failed. */
    private static final Backoff RETRY = new Backoff(1_000, 30_000);

    private enum Phase {
        /** This node does not have it. */
        NONE,
        /** This node has it, and the listener does not know yet. */
        GRANTED,
        ACQUIRING,
        ACTIVE,
        RELEASING
    }

    private final String group;
    private final int partition;
    private final ShardListener listener;
    private final ShardListenerInvoker invoker;
    private final ReleaseBatch released;
    private final Claims claims;
    private final Runnable callAcquired = this::callAcquired;
    private final Runnable callReleasing = this::callReleasing;
    private final Runnable callLost = this::callLost;
    private final Set<Method> running = EnumSet.noneOf(Method.class);
    private Phase phase = Phase.NONE;
    private @Nullable Fence fence;
    private boolean releaseRequested;
    private boolean lostPending;

    /** The fence with which the partition is handed over when {@code lost} has returned. */
    private @Nullable Fence handOver;

    /** The latest backoff after a failure of {@code acquired}; 0 if the latest call succeeded. */
    private long retryMillis;

    private CompletableFuture<Void> finished = CompletableFuture.completedFuture(null);
    private volatile @Nullable Fence held;

    LocalPartition(
            String group,
            int partition,
            ShardListener listener,
            ShardListenerInvoker invoker,
            ReleaseBatch released,
            Claims claims) {
        this.group = group;
        this.partition = partition;
        this.listener = listener;
        this.invoker = invoker;
        this.released = released;
        this.claims = claims;
    }

    int number() {
        return partition;
    }

    /** The fence, from the call of {@code acquired} until the partition is released or lost; null otherwise. */
    @Nullable
    Fence held() {
        return held;
    }

    /** Whether this node has the partition, and {@code acquired} has not returned yet. */
    synchronized boolean isAcquiring() {
        return phase == Phase.GRANTED || phase == Phase.ACQUIRING;
    }

    /** Whether the latest call of {@code acquired} threw. */
    synchronized boolean hasFailed() {
        return retryMillis > 0;
    }

    /** Another node has the partition, or this one starts again. */
    synchronized void clearFailure() {
        retryMillis = 0;
    }

    /** Whether a call of {@code lost} has not returned yet. */
    synchronized boolean isLosing() {
        return lostPending || running.contains(Method.LOST);
    }

    /** Completes when the listener has released the partition or has returned from {@code lost}. */
    synchronized CompletableFuture<Void> finished() {
        return finished;
    }

    synchronized boolean has(Fence granted) {
        return granted.equals(fence);
    }

    synchronized void onGranted(Fence granted) {
        fence = granted;
        phase = Phase.GRANTED;
        releaseRequested = false;
        if (finished.isDone()) {
            finished = new CompletableFuture<>();
        }
        advance();
    }

    /** Requests the listener to release the partition, and then hands it over. */
    synchronized void release() {
        if (phase == Phase.GRANTED) {
            released();
        } else {
            releaseRequested = true;
        }
        advance();
    }

    /** Cancels {@link #release}, unless the call has started. */
    synchronized void cancelRelease() {
        releaseRequested = false;
    }

    /** This node no longer has the partition. Returns whether the listener had it, and so gets {@code lost}. */
    synchronized boolean lose() {
        boolean known = held != null;
        lostPending |= known;
        clear();
        advance();
        return known;
    }

    private void clear() {
        phase = Phase.NONE;
        fence = null;
        held = null;
    }

    private void released() {
        Fence given = fence;
        clear();
        if (given != null) {
            released.add(partition, given);
        }
    }

    private void advance() {
        if (canCallLost()) {
            invoker.queue(Method.LOST).add(callLost);
        } else if (canCallAcquired()) {
            invoker.queue(Method.ACQUIRED).add(callAcquired);
        } else if (canCallReleasing()) {
            invoker.queue(Method.RELEASING).add(callReleasing);
        } else if (phase == Phase.NONE && !isLosing()) {
            finished.complete(null);
        }
    }

    private boolean canCallAcquired() {
        return phase == Phase.GRANTED && running.isEmpty() && !lostPending;
    }

    private boolean canCallReleasing() {
        return phase == Phase.ACTIVE && releaseRequested;
    }

    private boolean canCallLost() {
        return lostPending && !running.contains(Method.ACQUIRED);
    }

    private void callAcquired() {
        Fence grantedFence;
        synchronized (this) {
            grantedFence = fence;
            if (grantedFence == null || !canCallAcquired()) {
                return;
            }
            phase = Phase.ACQUIRING;
            held = grantedFence;
            running.add(Method.ACQUIRED);
        }
        boolean succeeded = invoker.call(Method.ACQUIRED, partition, () -> listener.acquired(partition, grantedFence));
        synchronized (this) {
            running.remove(Method.ACQUIRED);
            if (phase == Phase.ACQUIRING && succeeded) {
                phase = Phase.ACTIVE;
                retryMillis = 0;
            } else if (phase == Phase.ACQUIRING) {
                retryMillis = RETRY.after(retryMillis);
                claims.decline(group, partition, grantedFence, retryMillis);
                lose();
            }
            advance();
        }
        if (invoker.isStopping()) {
            // The executor may have been shut down meanwhile, so that no other thread is left.
            Thread.interrupted();
            callLost();
        }
    }

    private void callReleasing() {
        Runnable cancelTimeout = () -> {};
        synchronized (this) {
            Fence grantedFence = fence;
            if (grantedFence == null || !canCallReleasing()) {
                return;
            }
            phase = Phase.RELEASING;
            running.add(Method.RELEASING);
            if (invoker.releaseMillis() == 0) {
                // The application has chosen not to be waited for, so it is not late.
                released.add(partition, grantedFence);
            } else {
                cancelTimeout = claims.schedule(invoker.releaseMillis(), () -> onReleaseTimeout(grantedFence));
            }
        }
        boolean succeeded = invoker.call(Method.RELEASING, partition, () -> listener.releasing(partition));
        cancelTimeout.run();
        synchronized (this) {
            running.remove(Method.RELEASING);
            if (phase == Phase.RELEASING && succeeded) {
                released();
            } else if (phase == Phase.RELEASING) {
                loseThenHandOver();
            }
            advance();
        }
    }

    /** The claims report that the partition has moved. With a zero release timeout, {@code releasing} may still run. */
    synchronized void onMoved() {
        if (phase == Phase.RELEASING && invoker.releaseMillis() == 0) {
            held = null;
        } else {
            lose();
        }
    }

    private synchronized void onReleaseTimeout(Fence grantedFence) {
        if (phase == Phase.RELEASING && has(grantedFence)) {
            invoker.logTimeout(partition);
            loseThenHandOver();
        }
    }

    private void loseThenHandOver() {
        handOver = fence;
        claims.schedule(LOST_MILLIS, this::handOver);
        lose();
    }

    private synchronized void handOver() {
        Fence given = handOver;
        handOver = null;
        if (given != null) {
            released.add(partition, given);
        }
    }

    private void callLost() {
        synchronized (this) {
            if (!canCallLost()) {
                return;
            }
            lostPending = false;
            running.add(Method.LOST);
        }
        invoker.call(Method.LOST, partition, () -> listener.lost(partition));
        synchronized (this) {
            running.remove(Method.LOST);
            handOver();
            advance();
        }
    }
}
