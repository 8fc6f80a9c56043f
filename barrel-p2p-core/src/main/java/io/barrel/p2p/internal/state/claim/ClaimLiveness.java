package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides from the roster which claims are valid: those whose owner is present in that incarnation. On the loop. */
final class ClaimLiveness {

    /**
     * How long a claim of an earlier incarnation stays valid. When a node takes a new incarnation, the roster may be
     * updated before the claims are.
     */
    private static final long OUTDATED_MILLIS = 2_000;

    private final Function<NodeId, @Nullable MemberLiveness> roster;
    private final BiPredicate<OwnedEntry, Long> belongsToIncarnation;
    private final Map<NodeIncarnation, Long> outdatedUntil = new HashMap<>();
    private long checkedAt;

    /**
     * Creates the liveness check for a node.
     *
     * @param belongsToIncarnation whether an entry belongs to that incarnation of its owner
     */
    ClaimLiveness(
            Function<NodeId, @Nullable MemberLiveness> roster, BiPredicate<OwnedEntry, Long> belongsToIncarnation) {
        this.roster = roster;
        this.belongsToIncarnation = belongsToIncarnation;
    }

    /** Whether the owner of a claim is present, in the incarnation that made the claim. */
    boolean isLive(OwnedEntry entry) {
        MemberLiveness liveness = roster.apply(entry.owner());
        return liveness != null && liveness.present() && isCurrent(entry, liveness);
    }

    /** Whether a member is dead, has left, or is unknown. */
    boolean isGone(NodeId node) {
        MemberLiveness liveness = roster.apply(node);
        return liveness == null || !liveness.present();
    }

    private boolean isCurrent(OwnedEntry entry, MemberLiveness liveness) {
        return belongsToIncarnation.test(entry, liveness.incarnation()) || entry.incarnation() > liveness.incarnation();
    }

    /** Whether a claim counts: it is live, or its owner has just taken a new incarnation. */
    boolean isValid(OwnedEntry entry, long now) {
        MemberLiveness liveness = roster.apply(entry.owner());
        if (liveness == null || !liveness.present()) {
            return false;
        }
        return isCurrent(entry, liveness)
                || now
                        < outdatedUntil.computeIfAbsent(
                                new NodeIncarnation(entry.owner(), entry.incarnation()), key -> now + OUTDATED_MILLIS);
    }

    /** Forgets the earlier incarnations of a node of which no claim is left. */
    void prune(NodeId node, Predicate<NodeIncarnation> hasClaim) {
        outdatedUntil.keySet().removeIf(key -> key.node().equals(node) && !hasClaim.test(key));
    }

    /** The nodes whose claims of an earlier incarnation have ceased to count since the last call. */
    List<NodeId> pollExpired(long now) {
        long since = checkedAt;
        checkedAt = now;
        return outdatedUntil.isEmpty()
                ? List.of()
                : outdatedUntil.entrySet().stream()
                        .filter(until -> until.getValue() > since && until.getValue() <= now)
                        .map(until -> until.getKey().node())
                        .toList();
    }

    /** When the next claim ceases to count; {@link Long#MAX_VALUE} if none does. */
    long nextExpiryAt(long now) {
        long next = Long.MAX_VALUE;
        for (long until : outdatedUntil.values()) {
            if (until > now) {
                next = Math.min(next, until);
            }
        }
        return next;
    }

    /** How many earlier incarnations it remembers. */
    int outdated() {
        return outdatedUntil.size();
    }
}
