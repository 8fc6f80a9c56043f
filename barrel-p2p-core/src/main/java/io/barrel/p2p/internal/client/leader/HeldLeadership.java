package io.barrel.p2p.internal.client.leader;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.leader.LeadershipLostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A leadership of this node. Any thread. */
final class HeldLeadership implements Leadership {

    private final String election;
    private final String group;
    private final Fence fence;
    private final Claims claims;
    private final CompletableFuture<LossReason> lost = new CompletableFuture<>();
    private volatile @Nullable LossReason reason;

    /** Creates a leadership that is held until {@link #end}. */
    HeldLeadership(String election, String group, Fence fence, Claims claims) {
        this.election = election;
        this.group = group;
        this.fence = fence;
        this.claims = claims;
    }

    /** Ends the leadership. Called on the loop, so {@link #lost} completes on another thread. */
    void end(LossReason why) {
        reason = why;
        claims.complete(lost, why);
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
        return reason == null && claims.isResponsive();
    }

    @Override
    public void requireHeld() {
        if (!isHeld()) {
            LossReason why = reason;
            throw new LeadershipLostException(election, why == null ? LossReason.PAUSED : why);
        }
    }

    @Override
    public CompletionStage<LossReason> lost() {
        return lost.minimalCompletionStage();
    }

    @Override
    public void refused(Fence recorded) {
        claims.refused(group, 0, fence, recorded);
    }

    @Override
    public String toString() {
        return "leadership of " + election + (reason == null ? "" : ", lost: " + reason.word());
    }
}
