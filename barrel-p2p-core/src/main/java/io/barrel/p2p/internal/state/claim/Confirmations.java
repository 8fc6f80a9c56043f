package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the lease of its scope lets this node work (docs/contributing/protocol.md, The lease of a scope). A
 * node works while the holder confirms it. Without a confirmation it goes on only if no other side can be working: it
 * has lost no member, and knows of no rival for the lease. Times are monotonic milliseconds. On the loop; no I/O.
 */
public final class Confirmations {

    /** How long a confirmation lasts, in milliseconds. */
    public static final long MILLIS = 5_000;

    /** A lost member that still runs and reaches the database waits for the lease after this time. */
    private static final long LOST_MILLIS = 2 * MILLIS;

    /** How often a confirmation is repeated before it expires. */
    private static final int REPEATS = 5;

    private static final long NEVER = Long.MAX_VALUE;

    private final NodeId self;
    private final Scope scope;
    private final Function<NodeId, @Nullable MemberLiveness> roster;
    private final Predicate<OwnedEntry> isValid;
    private final Map<NodeId, Received> statuses = new TreeMap<>();
    private final Map<NodeId, Received> holders = new TreeMap<>();

    /** The statuses of holders that have not been read yet, because the roster may learn of their nodes later. */
    private final Map<NodeId, Received> unread = new TreeMap<>();

    /** Since when each member is suspected or dead, until the holder has found that none of them waits. */
    private final Map<NodeId, Long> lostSince = new HashMap<>();

    private boolean confirmed;
    private boolean working;

    /** Whether another side has the lease or waits for it. */
    private boolean opposed;

    /** Whether a holder was heard, or the database has failed. Before that, this node has to ask for the lease. */
    private boolean informed;

    /** Whether another side may have worked since this node last read the tables. */
    private boolean outdated;

    private boolean holder;
    private boolean contested;
    private long holdsUntil;
    private long confirmsUntil;
    private long confirmAt = NEVER;

    private record Received(OwnedEntry entry, LeaseStatus status, long at) {}

    Confirmations(
            NodeId self,
            Scope scope,
            Function<NodeId, @Nullable MemberLiveness> roster,
            Predicate<OwnedEntry> isValid) {
        this.self = self;
        this.scope = scope;
        this.roster = roster;
        this.isValid = isValid;
    }

    /** Takes the latest status of a node, this one included; null if its entry was removed. */
    void onStatus(OwnedEntry entry, @Nullable LeaseStatus status, long now) {
        List.of(statuses, holders, unread).forEach(index -> index.remove(entry.owner()));
        if (status != null) {
            Received received = new Received(entry, status, now);
            statuses.put(entry.owner(), received);
            if (status.holder() && status.scope().shares(scope)) {
                holders.put(entry.owner(), received);
                unread.put(entry.owner(), received);
            }
        }
    }

    void onMemberChanged(NodeId node, long now) {
        MemberLiveness member = roster.apply(node);
        if (member != null && !member.left() && (member.suspected() || !member.present())) {
            lostSince.putIfAbsent(node, now);
        } else if (lostSince.remove(node) != null && lostSince.isEmpty() && !confirmed) {
            // The sides have merged, so what the database has said about their rivalry is outdated.
            opposed = false;
            informed = false;
        }
    }

    /** Decides again whether this node works. */
    void review(long now) {
        unread.values().removeIf(this::read);
        confirmed = holders.values().stream()
                .anyMatch(each -> now < each.at() + each.status().confirmsMillis() && isValid.test(each.entry()));
        boolean worked = working;
        working = confirmed ? !outdated : informed && !opposed && lostSince.isEmpty();
        outdated = !working && (outdated || worked);
    }

    private boolean read(Received ofHolder) {
        if (!isValid.test(ofHolder.entry())) {
            return false;
        }
        informed = true;
        opposed = ofHolder.status().contested();
        if (!opposed && ofHolder.status().intact()) {
            onNoRival(ofHolder.at());
        }
        return true;
    }

    /** The status that this node is to publish now; null if the one that it has published still holds. */
    @Nullable
    LeaseStatus pollStatus(long now) {
        Received last = statuses.get(self);
        if (now < confirmAt
                && last != null
                && last.status().confirmed() == confirmed
                && last.status().working() == working) {
            return null;
        }
        long millis = holdsUntil > now ? Math.min(MILLIS, holdsUntil - now) : 0;
        confirmsUntil = Math.max(confirmsUntil, now + millis);
        confirmAt = millis >= REPEATS * REPEATS ? now + millis / REPEATS : NEVER;
        return new LeaseStatus(
                scope,
                confirmed,
                working,
                holder,
                millis,
                holder && contested,
                holder && lostSince.isEmpty(),
                holder ? side().size() : 0);
    }

    /** When {@link #pollStatus} has the next confirmation; {@link Long#MAX_VALUE} if none is due. */
    long confirmAt() {
        return confirmAt;
    }

    /** The statuses of the nodes of a scope that this one can hear, in the order of their names. */
    Stream<LeaseStatus> side(Scope of) {
        return heard(of).map(Received::status);
    }

    private Stream<Received> heard(Scope of) {
        return statuses.values().stream()
                .filter(each -> each.status().scope().shares(of) && isValid.test(each.entry()))
                .filter(each -> !lostSince.containsKey(each.entry().owner()));
    }

    /** The nodes of this scope that have work and that this one can hear, in the order of their names. */
    public List<NodeId> side() {
        return heard(scope).map(each -> each.entry().owner()).toList();
    }

    /** Whether a holder confirms this node, which may be the holder itself. */
    public boolean isConfirmed() {
        return confirmed;
    }

    /** Whether a node of this side holds the lease, even if it confirms nobody. */
    boolean hasHolder() {
        return holders.values().stream().anyMatch(each -> isValid.test(each.entry()));
    }

    /** Whether the holder hears more nodes than this one, which may still take some of them for dead. */
    boolean missesNodes() {
        return holders.values().stream()
                .anyMatch(each -> isValid.test(each.entry()) && each.status().sideSize() > side().size());
    }

    /** Whether this node may hold seats. */
    public boolean isWorking() {
        return working;
    }

    /** Whether this node has to reconcile with the tables before it works under a confirmation. */
    public boolean isOutdated() {
        return outdated;
    }

    /** Whether a member is lost that may be on another side. */
    public boolean hasLostMembers() {
        return !lostSince.isEmpty();
    }

    /** Whether all confirmations that this node has given as the holder have been returned or have expired. */
    public boolean areReturned(long now) {
        return now >= confirmsUntil
                || statuses.values().stream()
                        .filter(each -> each.status().confirmed()
                                && each.status().scope().shares(scope))
                        .noneMatch(each -> isValid.test(each.entry())
                                || lostSince.getOrDefault(each.entry().owner(), Long.MIN_VALUE) > now - MILLIS);
    }

    /** This node holds the lease, and confirms its side until that time. A time in the past revokes that. */
    public void hold(long until, boolean isContested) {
        holder = true;
        holdsUntil = until;
        contested = isContested;
        confirmAt = Long.MIN_VALUE;
    }

    /** No node waited for the lease at that time, so the members that were lost well before are on no other side. */
    public void onNoRival(long at) {
        lostSince.values().removeIf(since -> at - since >= LOST_MILLIS);
    }

    /** This node has released or lost the lease. */
    public void onReleased() {
        hold(Long.MIN_VALUE, false);
        holder = false;
    }

    /** The lease is with a node that does not confirm this one. */
    public void onRefused() {
        opposed = true;
        outdated = true;
        lostSince.keySet().removeIf(node -> roster.apply(node) == null);
    }

    /** The database has not answered a request for the lease. */
    public void onDatabaseFailed() {
        informed = true;
    }

    /** Sets {@link #isOutdated}. */
    public void setOutdated(boolean isOutdated) {
        outdated = isOutdated;
    }
}
