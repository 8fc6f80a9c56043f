package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node from holding seats while another side of a network partition may do their work. With a database,
 * {@link Confirmations} decide that, and without one {@link Isolation} does. A node that is blocked still claims its
 * seats, so that they are spread as usual and are granted at once when the gate opens. On the loop.
 */
public final class WorkGate {

    /** What keeps the work on one side. */
    public enum Guard {
        NONE,
        ISOLATION,
        LEASE
    }

    /**
     * What the gate needs of its node.
     *
     * @param leasesLocks whether each lock takes a lease of its own
     * @param scheduleSyncs how many anti-entropy sessions of jobs and reminders have completed
     */
    public record Settings(Guard guard, boolean leasesLocks, LongSupplier scheduleSyncs) {

        /** A gate that is always open. */
        public static final Settings OPEN = new Settings(Guard.NONE, false, () -> 0);
    }

    /** Tells the client of the lease that it may have something to do. */
    public record Changed() implements StateNotice {}

    /** Has the gate reviewed, after the client of the lease has reported to it. */
    public record Review() implements StateCommand {

        @Override
        public String stateName() {
            return ClaimReplica.NAME;
        }

        @Override
        public boolean isMandatory() {
            return true;
        }
    }

    private static final long NEVER = Long.MAX_VALUE;

    public final Confirmations confirmations;
    public final SharedTopics topics;

    private final Guard guard;
    private final boolean exemptsLocks;
    private final GroupScopes scopes;
    private final Function<NodeId, @Nullable MemberLiveness> roster;
    private final Isolation isolation;
    private final MergeDelay merge;
    private final Set<String> blocked = ConcurrentHashMap.newKeySet();

    /** Whether this node has had work that follows the lease. Others have no part in it. */
    private boolean needsLease;

    private boolean started;
    private boolean fit;
    private boolean open = true;
    private boolean merging;
    private boolean standsAside;
    private List<Boolean> reported = List.of();

    /** Since when other nodes of its side work while this one does not. */
    private long leftBehindSince = NEVER;

    WorkGate(
            Settings settings,
            NodeId self,
            GroupScopes scopes,
            Function<NodeId, @Nullable MemberLiveness> roster,
            Predicate<OwnedEntry> isValid,
            MergeDelay merge) {
        this.guard = settings.guard();
        this.exemptsLocks = guard == Guard.LEASE || settings.leasesLocks();
        this.scopes = scopes;
        this.roster = roster;
        this.merge = merge;
        this.isolation = new Isolation(roster);
        this.confirmations = new Confirmations(self, scopes.local(), roster, isValid);
        this.topics = new SharedTopics(scopes.local(), confirmations);
    }

    /** Whether this node is to ask for the lease if nobody confirms it. */
    public boolean wantsLease() {
        return needsLease && started && fit;
    }

    /** Whether the other nodes can receive the confirmations of this one. */
    public boolean mayHoldLease() {
        return fit;
    }

    boolean needsLease() {
        return needsLease;
    }

    /** Whether this node must not do the work of a group. Any thread. */
    boolean isBlocked(String group) {
        return blocked.contains(group);
    }

    /** Whether this node leaves the seats of a group to others, because they can work and it cannot. */
    boolean standsAside(String group) {
        return standsAside && isBlocked(group);
    }

    void onMemberChanged(NodeId node, long now) {
        isolation.onMemberChanged(node);
        if (guard == Guard.LEASE) {
            confirmations.onMemberChanged(node, now);
        }
        MemberLiveness member = roster.apply(node);
        if (isWaiting() && member != null && member.present() && !member.suspected()) {
            merge.onMemberUp(now);
        }
    }

    void onNeighbourUp(long now) {
        isolation.onNeighbourUp();
        if (isWaiting()) {
            merge.onNeighbourUp(now);
        }
    }

    void onLastNeighbourDown(NodeId peer) {
        isolation.onLastNeighbourDown(peer);
    }

    private boolean isWaiting() {
        return started && !blocked.isEmpty();
    }

    /**
     * Decides again whether the gate is open.
     *
     * @param hasStarted whether the {@link StartupGate} is open
     * @param isFit whether this node is a member whose claims the others accept
     * @return whether all groups have to be reviewed
     */
    boolean review(boolean hasStarted, boolean isFit, long now) {
        started = hasStarted;
        fit = isFit;
        List<Boolean> before = List.of(open, merging, standsAside);
        merging = merge.isPending(now, confirmations::missesNodes);
        if (guard == Guard.LEASE) {
            confirmations.review(now);
            open = confirmations.isWorking();
            boolean leftBehind = !open && confirmations.side(scopes.local()).anyMatch(LeaseStatus::working);
            leftBehindSince = leftBehind ? Math.min(leftBehindSince, now) : NEVER;
            standsAside = leftBehind && now - leftBehindSince >= Confirmations.MILLIS;
        } else {
            open = guard == Guard.NONE || !isolation.isIsolated();
        }
        return !before.equals(List.of(open, merging, standsAside));
    }

    /** Whether the client of the lease is to be sent {@link Changed}. */
    boolean pollChanged() {
        List<Boolean> before = reported;
        reported = needsLease ? List.of(wantsLease(), confirmations.isConfirmed(), confirmations.hasHolder()) : before;
        return !reported.equals(before);
    }

    /** Decides whether this node may hold the seats of a group. Returns why it may not; null if it may. */
    @Nullable
    LossReason check(String name, Participation participation, ClaimGroup group, long now) {
        if (!guards(name, participation, group) || (mayWork(name, group, now) && !(merging && isBlocked(name)))) {
            blocked.remove(name);
            return null;
        }
        blocked.add(name);
        return guard == Guard.LEASE ? LossReason.LEASE_EXPIRED : LossReason.ISOLATED;
    }

    /** Work that takes its own lease on all its nodes needs no other guard. With a database, locks do. */
    private boolean guards(String name, Participation participation, ClaimGroup group) {
        if (guard == Guard.NONE || name.equals(ClaimReplica.BUCKETS) || (exemptsLocks && LeaderEvents.isOfLock(name))) {
            return false;
        }
        return !participation.isExclusive() || (guard == Guard.LEASE && group.hasNodeWithoutLease(this::hasNotLeft));
    }

    private boolean mayWork(String name, ClaimGroup group, long now) {
        needsLease = guard == Guard.LEASE;
        return (needsLease && scopes.isClusterWide(name))
                ? topics.mayWork(name, group.scopes(this::hasNotLeft), now)
                : open;
    }

    private boolean hasNotLeft(NodeId node) {
        MemberLiveness member = roster.apply(node);
        return member != null && !member.left();
    }

    /** Removes the state of a group from which this node has withdrawn. */
    void forget(String name) {
        blocked.remove(name);
        topics.forget(name);
    }

    /** When {@link #review} is to be called next; {@link Long#MAX_VALUE} if only an input can change its result. */
    long nextReviewAt(long now) {
        return needsLease || merging ? Math.min(now + StartupGate.CHECK_MILLIS, confirmations.confirmAt()) : NEVER;
    }
}
