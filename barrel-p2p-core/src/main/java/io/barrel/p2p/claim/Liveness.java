package io.barrel.p2p.claim;

import io.barrel.p2p.replica.OwnedEntry;
import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Decides from the roster which claims are valid: those whose owner is present in that incarnation. On the loop. */
final class Liveness {

    /**
     * How long a claim of an earlier incarnation stays valid. When a node takes a new incarnation, the roster may be
     * updated before the claims are.
     */
    private static final long OUTDATED_MILLIS = 2_000;

    private final Function<NodeId, @Nullable Standing> roster;
    private final BiPredicate<OwnedEntry, Long> isOfLife;
    private final Map<Life, Long> outdatedUntil = new HashMap<>();
    private long lookedAt;

    private record Life(NodeId node, long incarnation) {}

    /**
     * Creates it for a node.
     *
     * @param isOfLife whether an entry belongs to that incarnation of its owner
     */
    Liveness(Function<NodeId, @Nullable Standing> roster, BiPredicate<OwnedEntry, Long> isOfLife) {
        this.roster = roster;
        this.isOfLife = isOfLife;
    }

    /** Whether the owner of a claim is present, in the incarnation that made the claim. */
    boolean isLive(OwnedEntry entry) {
        Standing standing = roster.apply(entry.owner());
        return standing != null && standing.present() && isCurrent(entry, standing);
    }

    private boolean isCurrent(OwnedEntry entry, Standing standing) {
        return isOfLife.test(entry, standing.incarnation()) || entry.incarnation() > standing.incarnation();
    }

    /** Whether a claim counts: it is live, or its owner has just taken a new incarnation. */
    boolean counts(OwnedEntry entry, long now) {
        Standing standing = roster.apply(entry.owner());
        if (standing == null || !standing.present()) {
            return false;
        }
        return isCurrent(entry, standing)
                || now
                        < outdatedUntil.computeIfAbsent(
                                new Life(entry.owner(), entry.incarnation()), life -> now + OUTDATED_MILLIS);
    }

    /** Forgets the earlier incarnations of a node of which no claim is left. */
    void forget(NodeId node, LongPredicate hasClaim) {
        outdatedUntil.keySet().removeIf(life -> life.node().equals(node) && !hasClaim.test(life.incarnation()));
    }

    /** The nodes whose claims of an earlier incarnation have ceased to count since the last call. */
    List<NodeId> expired(long now) {
        long since = lookedAt;
        lookedAt = now;
        return outdatedUntil.isEmpty()
                ? List.of()
                : outdatedUntil.entrySet().stream()
                        .filter(until -> until.getValue() > since && until.getValue() <= now)
                        .map(until -> until.getKey().node())
                        .toList();
    }

    /** When the next claim ceases to count; {@link Long#MAX_VALUE} if none does. */
    long next(long now) {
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
