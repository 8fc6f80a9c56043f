package io.barrel.p2p.internal.client.leader;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.lease.LeaseKeeper;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.leader.LeadershipLostException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A leadership of this node.
 *
 * <p>Any thread may call it; the reason of its end and the failure of a listener are volatile.
 */
final class HeldLeadership implements Leadership {

    private final String election;
    private final String group;
    private final Fence fence;
    private final Fence seat;
    private final @Nullable LeaseKeeper lease;
    private final Claims claims;
    private final CompletableFuture<LossReason> lost = new NodeFuture<>();
    private volatile @Nullable LossReason reason;

    /** The class of what a listener threw when it was called with this leadership. */
    private volatile @Nullable String listenerFailure;

    /**
     * Creates a leadership that is held until {@link #end}.
     *
     * @param seat the fence of its claim
     * @param lease null unless it is exclusive
     */
    HeldLeadership(String election, String group, Fence seat, @Nullable LeaseKeeper lease, Claims claims) {
        this.election = election;
        this.group = group;
        this.fence = lease == null ? seat : new Fence(lease.term(), seat.holder());
        this.seat = seat;
        this.lease = lease;
        this.claims = claims;
    }

    Fence seat() {
        return seat;
    }

    /** Whether it needs a lease, and that has ended. */
    boolean isExpired() {
        return lease != null && !lease.isHeld();
    }

    /** Ends the leadership. Called on the loop, so {@link #lost} completes on another thread. */
    void end(LossReason why) {
        reason = why;
        claims.complete(lost, why);
    }

    void onListenerFailed(Throwable failure) {
        listenerFailure = failure.getClass().getName();
    }

    /** The problem of a leader that may not do its work; empty unless a listener has thrown. */
    Optional<Problem> problem() {
        return Optional.ofNullable(listenerFailure)
                .map(failure -> ProblemCode.LEADERSHIP_LISTENER_FAILED
                        .error(
                                election,
                                "This node leads, but a listener threw " + failure
                                        + " when the leadership began, so its"
                                        + " work may run nowhere. The call is not repeated.",
                                "Read the log of this node and fix the cause. Then make this node resign (POST"
                                        + " /actuator/p2p/leaders/" + election
                                        + "), so that the listener of the next leader"
                                        + " is called.")
                        .alreadyLogged());
    }

    @Override
    public String election() {
        return election;
    }

    @Override
    public Fence fence() {
        return fence;
    }

    @Override
    public boolean isHeld() {
        return reason == null && claims.isResponsive(lease != null) && !isExpired();
    }

    @Override
    public void requireHeld() {
        if (!isHeld()) {
            LossReason why = reason;
            if (why == null) {
                why = isExpired() ? LossReason.LEASE_EXPIRED : LossReason.PAUSED;
            }
            throw new LeadershipLostException(election, why);
        }
    }

    @Override
    public CompletionStage<LossReason> lost() {
        return lost.minimalCompletionStage();
    }

    @Override
    public void refused(Fence recorded) {
        claims.refused(group, 0, seat, recorded);
    }

    @Override
    public String toString() {
        return "leadership of " + election + (reason == null ? "" : ", lost: " + reason.word());
    }
}
