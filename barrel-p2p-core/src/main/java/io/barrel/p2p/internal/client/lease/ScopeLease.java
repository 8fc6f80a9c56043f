package io.barrel.p2p.internal.client.lease;

import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.client.lease.LeaseRivals.Rival;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.Confirmations;
import io.barrel.p2p.internal.state.claim.WorkGate;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.scope.Scope;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acquires, renews and releases the lease of this node's scope, for one run of the node
 * (docs/contributing/protocol.md, The lease of a scope). Each node that nobody confirms asks for it, so the database
 * chooses the holder.
 *
 * <p>Its steps run on the loop, which alone uses the plain fields. Other threads only use the volatile ones.
 */
public final class ScopeLease {

    /** The name of the lease. The names of those that {@link LeaseRivals} takes begin with it. */
    public static final String NAME = "scope";

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.leader.Leases");

    /** The time between two reviews, and between two requests of the first node of a side that waits. */
    private static final long TICK_MILLIS = 250;

    /** The time between two probes of the other sides, and the longest between two requests for the lease. */
    private static final long POLL_MILLIS = 2_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final Leases leases;
    private final LeasePort node;
    private final WorkGate gate;
    private final Confirmations side;
    private final LeaseRivals rivals;
    private final long durationMillis;
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private volatile boolean leaving;
    private volatile boolean stopped;
    private volatile @Nullable Problem problem;

    private State state = State.FOLLOWING;
    private @Nullable LeaseRequest lease;
    private boolean calling;
    private long calledAt;
    private boolean contested;

    /** Whether this node has waited for the lease or given it up, so that another side may be about to take it. */
    private boolean hasRivals;

    private boolean worked;
    private @Nullable Throwable failure;
    private long validUntil;

    /** When the lease is next requested or renewed. */
    private long requestAt = Long.MIN_VALUE;

    private long compareAt = Long.MIN_VALUE;
    private long reconcileAt = Long.MIN_VALUE;
    private long lookAroundAt = Long.MIN_VALUE;
    private long refusedSince = NEVER;
    private long blockedSince = NEVER;

    private enum State {
        FOLLOWING,
        /** Has the lease, and confirms nobody until it knows that no larger side waits. */
        ACQUIRED,
        CONFIRMING,
        /** Waits until its confirmations have been returned or have expired. */
        REVOKING
    }

    ScopeLease(Leases leases, LeasePort node, Scope scope) {
        this.leases = leases;
        this.node = node;
        this.gate = node.state(ClaimReplica.NAME, ClaimReplica.class).workGate();
        this.side = gate.confirmations;
        this.rivals = new LeaseRivals(leases.arbiter(), scope, () -> leases.newHolder(node));
        this.durationMillis = leases.config().duration().toMillis();
    }

    /** Begins the regular reviews. */
    void tick() {
        wake();
        later(Math.min(TICK_MILLIS, durationMillis / 8), this::tick);
    }

    /** Reviews soon. Any thread. */
    void wake() {
        later(0, this::review);
    }

    /** Releases the lease, and asks for it no more. Any thread. */
    CompletableFuture<Void> release() {
        leaving = true;
        wake();
        return released;
    }

    void onStopped() {
        stopped = true;
        released.complete(null);
    }

    /** Why this node has done no work for longer than a failover takes; null if it works. Any thread. */
    @Nullable
    Problem problem() {
        return problem;
    }

    private void later(long delayMillis, Runnable step) {
        leases.schedule(delayMillis, () -> {
            if (!stopped) {
                step.run();
            }
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // withdrawing does not fail
    private void review() {
        long now = node.now();
        report(now);
        // A side that waits schedules and cancels reminders through the tables.
        if (side.isConfirmed() && (side.isOutdated() || (state == State.CONFIRMING && contested))) {
            reconcile(now);
        }
        if (!leaving && now >= lookAroundAt) {
            lookAround(now);
        }
        if (leaving && hasNothingToRelease(now)) {
            rivals.withdraw().thenRun(() -> released.complete(null));
        } else if (!calling) {
            step(now);
        }
    }

    /** A stop does not wait for a database that fails or is silent. */
    private boolean hasNothingToRelease(long now) {
        return (calling && now - calledAt >= POLL_MILLIS)
                || (state == State.FOLLOWING ? !calling || failure != null : now >= validUntil);
    }

    private void step(long now) {
        if (state == State.REVOKING) {
            if (side.areReturned(now)) {
                giveUp();
            }
        } else if (state == State.FOLLOWING) {
            follow(now);
        } else if (leaving || !gate.mayHoldLease() || state == State.ACQUIRED) {
            compare(now);
        } else if (now >= requestAt) {
            renew(now);
        } else if (now >= compareAt && (contested || side.hasLostMembers() || node.isSplit())) {
            compare(now);
        }
    }

    private void follow(long now) {
        if (side.isConfirmed() || !gate.wantsLease()) {
            refusedSince = NEVER;
            requestAt = Long.MIN_VALUE;
            failure = null;
            if (rivals.isAnnounced()) {
                call(rivals.withdraw(), done -> {}, () -> {});
            }
        } else if (now >= requestAt) {
            long rank = side.side().indexOf(node.name()) + 1L;
            boolean lasts = blockedSince != NEVER && now - blockedSince >= 2 * durationMillis;
            requestAt = now + (lasts || failure != null ? POLL_MILLIS : Math.min(POLL_MILLIS, rank * TICK_MILLIS));
            LeaseRequest request = leases.newRequest(node, NAME);
            call(
                    leases.arbiter().acquire(request, 1),
                    term -> {
                        if (term.isPresent()) {
                            onAcquired(request, now);
                        } else {
                            onRefused(now);
                        }
                    },
                    side::onDatabaseFailed);
        }
    }

    /**
     * A node that works tolerates refusals for a while. The holder may be about to release the lease or may have lost
     * its database, or another node of this side may have been faster.
     */
    private void onRefused(long sentAt) {
        refusedSince = Math.min(refusedSince, sentAt);
        long patience = Math.max(Confirmations.MILLIS, durationMillis / 5) + POLL_MILLIS;
        if (!side.isConfirmed() && (!side.isWorking() || sentAt - refusedSince >= patience)) {
            hasRivals = true;
            side.onRefused();
            call(rivals.announce(Math.max(1, side.side().indexOf(node.name()) + 1)), done -> {}, () -> {});
        }
    }

    private void onAcquired(LeaseRequest request, long sentAt) {
        lease = request;
        refusedSince = NEVER;
        onRenewed(sentAt);
        contested = hasRivals && !side.isWorking();
        if (!side.isWorking() && DurableStates.NAMES.stream().noneMatch(node::lacksSharedStore)) {
            // A node that still lacks the content of the tables reads them anyway.
            side.setOutdated(true);
        }
        state = State.ACQUIRED;
        if (!contested) {
            confirm();
        }
    }

    private void onRenewed(long sentAt) {
        validUntil = sentAt + durationMillis - durationMillis / 5;
        requestAt = sentAt + durationMillis / 3;
    }

    private void confirm() {
        state = State.CONFIRMING;
        side.hold(validUntil, contested);
    }

    private void renew(long now) {
        requestAt = now + durationMillis / 8;
        call(
                leases.arbiter().renew(Objects.requireNonNull(lease)),
                renewed -> {
                    if (renewed) {
                        onRenewed(now);
                        confirm();
                    } else {
                        onReleased(Long.MIN_VALUE);
                    }
                },
                () -> {});
    }

    /** Gives way if a larger side waits. A holder that is about to stop learns whether its side may go on meanwhile. */
    private void compare(long now) {
        compareAt = now + POLL_MILLIS;
        call(
                rivals.find(side.side().size()),
                rival -> {
                    contested = rival != Rival.NONE;
                    if (!contested) {
                        side.onNoRival(now);
                    }
                    decide(rival == Rival.LARGER);
                },
                () -> decide(false));
    }

    private void decide(boolean outnumbered) {
        if (outnumbered && state == State.CONFIRMING) {
            log.atInfo().log("A larger side of a network partition waits for the lease of the scope, and gets it");
        }
        if (!outnumbered && !leaving && gate.mayHoldLease()) {
            confirm();
        } else if (state == State.ACQUIRED) {
            giveUp();
        } else {
            state = State.REVOKING;
            side.hold(Long.MIN_VALUE, contested);
        }
    }

    /** The tables get what this side has done before another one can take over. */
    private void giveUp() {
        LeaseRequest request = Objects.requireNonNull(lease);
        CompletableFuture<Void> stored =
                contested && state == State.REVOKING ? reconciled() : CompletableFuture.completedFuture(null);
        hasRivals = true;
        call(
                stored.handle((done, unstored) -> request).thenCompose(leases.arbiter()::release),
                answered -> onReleased(node.now() + POLL_MILLIS),
                () -> {});
    }

    private void onReleased(long askAgainAt) {
        state = State.FOLLOWING;
        lease = null;
        requestAt = askAgainAt;
        side.onReleased();
    }

    /** Finds out whether a scope is in use whose lease a reminder topic of this node may follow. */
    private void lookAround(long now) {
        lookAroundAt = now + POLL_MILLIS;
        for (Scope other : gate.topics.unheard()) {
            // Before this node takes a topic over, it reads what the other scope has fired.
            boolean wasFree = gate.topics.isFree(other);
            then(
                    rivals.isHeld(NAME, other)
                            .thenCompose(held -> held || wasFree
                                    ? CompletableFuture.completedFuture(held)
                                    : reconciled().thenApply(done -> false)),
                    held -> {
                        if (!held) {
                            gate.topics.onFree(other, node.now());
                        }
                    },
                    unanswered -> {
                        log.atDebug().setCause(unanswered).log("Cannot read the lease of {}", other);
                        gate.topics.onUnknown(other, node.now());
                    });
        }
    }

    private CompletableFuture<Void> reconciled() {
        return node.hasSharedStore() ? node.reconcile() : CompletableFuture.completedFuture(null);
    }

    private void reconcile(long now) {
        if (now >= reconcileAt) {
            reconcileAt = NEVER;
            then(
                    reconciled(),
                    done -> {
                        reconcileAt = now + POLL_MILLIS;
                        side.setOutdated(side.isOutdated() && !side.isConfirmed());
                    },
                    cause -> {
                        reconcileAt = now + POLL_MILLIS;
                        log.atDebug().setCause(cause).log("The tables were not reconciled");
                    });
        }
    }

    private <T extends @Nullable Object> void call(
            CompletableFuture<T> call, Consumer<T> onAnswer, Runnable onFailure) {
        calling = true;
        calledAt = node.now();
        then(
                call,
                answer -> {
                    calling = false;
                    failure = null;
                    onAnswer.accept(answer);
                },
                cause -> {
                    calling = false;
                    failure = Futures.cause(cause);
                    onFailure.run();
                });
    }

    /** Handles a result on the loop, lets the gate act on it, and only then takes the next step. */
    @SuppressWarnings("FutureReturnValueIgnored") // the stages handle each outcome
    private <T extends @Nullable Object> void then(
            CompletableFuture<T> result, Consumer<T> onAnswer, Consumer<Throwable> onFailure) {
        result.whenComplete((answer, cause) -> later(0, () -> {
            if (cause == null) {
                onAnswer.accept(answer);
            } else {
                onFailure.accept(cause);
            }
            node.submit(new WorkGate.Review()).whenComplete((done, refused) -> wake());
        }));
    }

    private void report(long now) {
        boolean blocked = gate.wantsLease() && !side.isWorking() && !leaving;
        if (blocked && blockedSince == NEVER && worked) {
            log.atWarn()
                    .log("No holder of the scope's lease confirms this node, so it starts no jobs or reminders and"
                            + " gives up its leaderships and shards");
        } else if (side.isWorking() && blockedSince != NEVER && (worked || problem != null)) {
            log.atInfo().log("This node works again under the lease of its scope");
        }
        worked |= side.isWorking();
        blockedSince = blocked ? Math.min(blockedSince, now) : NEVER;
        problem = blocked && now - blockedSince >= durationMillis + Confirmations.MILLIS ? describe() : null;
    }

    private Problem describe() {
        String idle = "This node runs no jobs or reminders, and holds no leaderships or shards: ";
        Throwable cause = failure;
        if (cause == null && !side.isConfirmed()) {
            return ProblemCode.LEASE_UNAVAILABLE.warning(
                    NAME,
                    idle + "a node that it cannot reach holds the lease of its scope.",
                    "Check that UDP passes between the nodes. If there is no network between them, set"
                            + " barrel.p2p.jdbc.lease.always=true. To let every side of a network partition work, set"
                            + " barrel.p2p.claim.during-partition=availability.");
        }
        Problem failing = ProblemCode.LEASE_UNAVAILABLE.error(
                NAME,
                idle + "it cannot use the database, and another side of a network partition may be working.",
                "Check the database and its connection pool.");
        return cause == null ? failing : failing.causedBy(cause);
    }
}
