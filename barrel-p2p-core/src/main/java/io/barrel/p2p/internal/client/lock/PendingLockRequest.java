package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.client.lock.LockRequest.Kind;
import io.barrel.p2p.wire.NodeId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A lock request of this node that is retried until a leader has decided. On the loop. */
final class PendingLockRequest {

    final Kind kind;
    final Lease lease;
    final long atMostMillis;
    final long atLeastMillis;
    final @Nullable SchedulerTick tick;
    final Consumer<Lease.Result> result;

    /** The node whose reply is awaited; null between attempts. */
    @Nullable
    NodeId target;

    /** Counts the attempts, so that a reply to an earlier one is recognized. */
    int attempt;

    /** Whether an earlier attempt may have been applied. */
    boolean inDoubt;

    /** When it is given up, by the monotonic clock. */
    long deadline;

    PendingLockRequest(
            Kind kind,
            Lease lease,
            long atMostMillis,
            long atLeastMillis,
            @Nullable SchedulerTick tick,
            long deadline,
            Consumer<Lease.Result> result) {
        this.kind = kind;
        this.lease = lease;
        this.atMostMillis = atMostMillis;
        this.atLeastMillis = atLeastMillis;
        this.tick = tick;
        this.deadline = deadline;
        this.result = result;
    }

    /** Ignores the reply that is awaited, if any. */
    void markInDoubt() {
        if (target != null) {
            target = null;
            attempt++;
            inDoubt = true;
        }
    }
}
