package io.barrel.p2p.roster;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A suspicion and its outcome.
 *
 * @param node the suspected member
 * @param incarnation its incarnation
 * @param accuser the first node that could not reach it
 * @param reason how the accuser noticed that
 * @param since when this node learned of it
 * @param outcome how it ended, or that it is open
 * @param ended when it ended; null while it is open
 */
public record Suspicion(
        NodeId node,
        long incarnation,
        NodeId accuser,
        SuspicionReason reason,
        Instant since,
        Outcome outcome,
        @Nullable Instant ended) {

    /**
     * The same suspicion, ended.
     *
     * @hidden
     */
    @InternalApi
    public Suspicion ended(Outcome newOutcome, Instant when) {
        return new Suspicion(node, incarnation, accuser, reason, since, newOutcome, when);
    }

    /** How a suspicion ends. */
    public enum Outcome {
        /** It is not decided yet. */
        OPEN,
        /** The member refuted it, or a node that can reach the member vouched for it. */
        REFUTED,
        /** No node refuted it in time: the member is marked dead. */
        CONFIRMED,
        /** The member left, or came back with a newer incarnation, before it was decided. */
        OVERTAKEN
    }
}
