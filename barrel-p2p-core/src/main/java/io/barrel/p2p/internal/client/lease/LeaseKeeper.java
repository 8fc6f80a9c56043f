package io.barrel.p2p.internal.client.lease;

import io.barrel.p2p.internal.base.clock.Backoff;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.leader.LeaseRequest;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a lease until it is granted, and renews it until it is lost or closed. It is never held again after that.
 *
 * <p>The lease is counted by the monotonic clock, from before the request was sent, and for four fifths of its
 * duration. The rest is the margin for clocks that run at different rates, and for work to react to an interrupt.
 *
 * <p>If all work is leased, the shared store is reconciled after the grant and before the release, so that each holder
 * knows what the former one did.
 *
 * <p>Its steps run on the loop, which alone uses the plain fields. Any thread may call {@link #isHeld}, {@link #term},
 * {@link #afterStored} and {@link #close}; these, and the thread that completes a call of the arbiter, use the volatile
 * and atomic fields.
 */
public final class LeaseKeeper {

    /** The first backoff is short, because the release of a predecessor may be on its way. */
    private static final long FIRST_BACKOFF_MILLIS = 50;

    private static final long NOT_FAILING = Long.MAX_VALUE;

    private final Leases leases;
    private final LeasePort node;
    private final String name;
    private final long minimumTerm;
    private final Listener listener;
    private final long durationMillis;
    private final long startedAt;

    /** The request that was granted, until it is released. */
    private final AtomicReference<@Nullable LeaseRequest> granted = new AtomicReference<>();

    /** Whether a failure to acquire the lease was reported, and no grant has ended that problem. */
    private final AtomicBoolean problemReported = new AtomicBoolean();

    private volatile @Nullable LeaseDeadline deadline;
    private volatile long term;
    private volatile boolean closed;
    private long backoffMillis = FIRST_BACKOFF_MILLIS;
    private long failingSince = NOT_FAILING;
    private @Nullable Throwable lastFailure;

    /** Learns what becomes of a lease. Called on the loop. */
    public interface Listener {

        /** The lease is held. */
        void onAcquired(long term);

        /** The lease has expired, or the arbiter has refused to renew it. */
        void onLost();

        /** This node has no lease, and has not reached the arbiter for a third of the duration. Another node may. */
        void onUnreachable();

        /** Whether, by the latest answer, the lease is with a node that this one may never hear from. */
        default void onHeldByNonMember(boolean held) {}
    }

    LeaseKeeper(Leases leases, LeasePort node, String name, long minimumTerm, Listener listener) {
        this.leases = leases;
        this.node = node;
        this.name = name;
        this.minimumTerm = minimumTerm;
        this.listener = listener;
        this.durationMillis = leases.config().duration().toMillis();
        this.startedAt = node.now();
    }

    /** Whether the lease is held at this moment, whether or not a timer has run. */
    public boolean isHeld() {
        LeaseDeadline until = deadline;
        return !closed && until != null && until.remaining() > 0;
    }

    String name() {
        return name;
    }

    /** The term with which the lease was granted; 0 before that. */
    public long term() {
        return term;
    }

    /** Stops asking. A lease that was granted is released, after {@link #isHeld} has become false. */
    public void close() {
        closed = true;
        leases.onClosed(this);
        if (problemReported.getAndSet(false)) {
            leases.onGivenUp(node, name);
        }
        LeaseRequest request = granted.getAndSet(null);
        if (request != null) {
            leases.release(node, request);
        }
    }

    /**
     * If all work is leased, defers a step until the shared store has this node's changes of jobs and reminders, or the
     * lease has ended: a successor would repeat a run that cannot be recorded. Any thread.
     */
    public void afterStored(Runnable step) {
        if (leases.config().always()) {
            awaitStored(leases.atStopAtTheLatest(step));
        } else {
            step.run();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the store reports its failures
    private void awaitStored(Runnable step) {
        if (!isHeld()) {
            step.run();
            return;
        }
        node.awaitStored(ScheduleReplica.NAME).whenComplete((stored, failure) -> {
            if (failure == null) {
                step.run();
            } else {
                leases.schedule(FIRST_BACKOFF_MILLIS, () -> awaitStored(step));
            }
        });
    }

    void start() {
        after(0, this::acquire);
    }

    private void after(long delayMillis, Runnable step) {
        leases.schedule(Math.max(0, delayMillis), () -> {
            if (!closed) {
                step.run();
            }
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the stage handles each outcome
    private void acquire() {
        if (leases.config().always() && DurableStates.NAMES.stream().anyMatch(node::lacksSharedStore)) {
            // This node could not use the lease yet, because it lacks the content of the shared store.
            after(FIRST_BACKOFF_MILLIS, this::acquire);
            return;
        }
        LeaseRequest request = leases.newRequest(node, name);
        long sentAt = node.now();
        // With the present time, fences keep rising even if the arbiter has forgotten the last term.
        long atLeast = Math.max(minimumTerm, HybridClock.timestamp(node.wallMillis()));
        leases.arbiter().acquire(request, atLeast).whenComplete((reply, failure) -> {
            if (failure != null) {
                after(0, () -> onAcquireFailed(sentAt, failure));
            } else if (reply.isEmpty()) {
                after(0, this::onRefused);
            } else {
                granted.set(request);
                if (closed) {
                    close();
                }
                after(0, () -> onGranted(request, sentAt, reply.getAsLong()));
            }
        });
    }

    private void onAcquireFailed(long sentAt, Throwable failure) {
        failingSince = Math.min(failingSince, sentAt);
        listener.onHeldByNonMember(false);
        leases.reportFailure(name, failure);
        problemReported.set(true);
        if (node.now() - failingSince >= durationMillis / 3) {
            failingSince = NOT_FAILING;
            listener.onUnreachable();
        }
        retry(this::acquire);
    }

    private void onRefused() {
        failingSince = NOT_FAILING;
        if (leases.config().always()) {
            // The holder is busy, or beyond a split that discovery reports.
            listener.onHeldByNonMember(node.mayBeSplit());
        } else if (node.now() - startedAt >= 2 * durationMillis) {
            leases.reportHeldElsewhere(name);
        }
        retry(this::acquire);
    }

    private void retry(Runnable request) {
        after(backoffMillis, request);
        backoffMillis = new Backoff(FIRST_BACKOFF_MILLIS, durationMillis / 8).after(backoffMillis);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the stage handles each outcome
    private void onGranted(LeaseRequest request, long sentAt, long grantedTerm) {
        LeaseDeadline until = new LeaseDeadline(node::now, validUntil(sentAt));
        term = grantedTerm;
        listener.onHeldByNonMember(false);
        renewLater(request, until, sentAt);
        watch(until);
        if (leases.config().always()) {
            node.reconcile().whenComplete((done, failure) -> after(0, () -> onReady(until, failure)));
        } else if (!closed) {
            onReady(until, null);
        }
    }

    private void onReady(LeaseDeadline until, @Nullable Throwable failure) {
        if (failure == null) {
            leases.onGranted(name);
            problemReported.set(false);
            deadline = until;
            listener.onAcquired(term);
        } else {
            lastFailure = failure;
            lose();
        }
    }

    private long validUntil(long sentAt) {
        return sentAt + durationMillis - durationMillis / 5;
    }

    private void renewLater(LeaseRequest request, LeaseDeadline until, long sentAt) {
        lastFailure = null;
        backoffMillis = FIRST_BACKOFF_MILLIS;
        after(sentAt + durationMillis / 3 - node.now(), () -> renew(request, until));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the stage handles each outcome
    private void renew(LeaseRequest request, LeaseDeadline until) {
        long sentAt = node.now();
        leases.arbiter()
                .renew(request)
                .whenComplete((renewed, failure) -> after(0, () -> {
                    if (failure != null) {
                        lastFailure = failure;
                        retry(() -> renew(request, until));
                    } else if (renewed) {
                        until.extend(validUntil(sentAt));
                        renewLater(request, until, sentAt);
                    } else {
                        lastFailure = null;
                        lose();
                    }
                }));
    }

    private void watch(LeaseDeadline until) {
        long remaining = until.remaining();
        if (remaining > 0) {
            after(remaining, () -> watch(until));
        } else {
            lose();
        }
    }

    private void lose() {
        close();
        if (deadline != null) {
            leases.logLoss(name);
        }
        if (lastFailure != null) {
            leases.reportFailure(name, lastFailure);
            leases.onGivenUp(node, name);
            listener.onUnreachable();
        }
        listener.onLost();
    }
}
