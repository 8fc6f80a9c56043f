package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.state.claim.Claim.HandOver;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.internal.state.claim.NameSharing.ScopedParticipant;
import io.barrel.p2p.internal.state.scope.SharedName;
import io.barrel.p2p.scope.NameConflict.Kind;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The claims of all participants of a group, and who has which seat as a result. On the loop. */
final class ClaimGroup {

    private final NodeId self;
    private final Scope localScope;
    private final Scope nodeScope;

    /** Null if this node cannot be in a conflict over the name. */
    private final @Nullable SharedName contestable;

    private final boolean mayYield;
    private final Map<NodeId, ClaimEntry> claims = new TreeMap<>();

    /** Claims of departed members whose seats have later holders. No review reads them, unless their member returns. */
    private final Map<NodeId, ClaimEntry> superseded = new HashMap<>();

    /** The last claims of running nodes that have withdrawn from a name conflict, while the group has participants. */
    private final Map<NodeId, ClaimEntry> withdrawn = new HashMap<>();

    /** Of all claims, those of the nodes that share the name with this one, even if they are gone. */
    private final Map<NodeId, ClaimEntry> shared = new TreeMap<>();

    private final Map<NodeId, Claim> present = new TreeMap<>();
    private final Map<Integer, NodeId> successors = new HashMap<>();
    private final RivalAbsence absence = new RivalAbsence();
    private final SeatVacancies vacancies = new SeatVacancies();
    private @Nullable Fence[] holders = new Fence[0];
    private @Nullable Fence[] claimants = new Fence[0];
    private GroupView view = GroupView.NONE;

    /** The node that had each seat last, also if the seat is free now. */
    private final Map<Integer, NodeId> lastHolders = new HashMap<>();

    private record ClaimEntry(OwnedEntry entry, Claim claim, ScopedParticipant party) {}

    /** Creates a group without participants, as a node with these scopes sees it. */
    ClaimGroup(String name, NodeId self, GroupScopes scopes) {
        this.self = self;
        this.localScope = scopes.scopeIn(name);
        this.nodeScope = scopes.local();
        this.contestable = scopes.contestable(name);
        this.mayYield = scopes.mayYield(name);
    }

    /** Takes the latest claim of a participant. One that it made with another scope, before a restart, is replaced. */
    void put(OwnedEntry entry, Claim claim, ScopedParticipant party) {
        reconsider(entry.owner());
        ClaimEntry other = claims.get(entry.owner());
        if (other == null || isSameSubject(other, entry) || other.entry().incarnation() <= entry.incarnation()) {
            claims.put(entry.owner(), new ClaimEntry(entry, claim, party));
        }
    }

    /** A participant has withdrawn its claim. */
    void remove(OwnedEntry entry) {
        reconsider(entry.owner());
        ClaimEntry other = claims.get(entry.owner());
        if (other != null && isSameSubject(other, entry)) {
            claims.remove(entry.owner());
            if (NameSharing.isConflict(localScope, other.party().scope())) {
                withdrawn.put(entry.owner(), other);
            }
        }
    }

    /** Whether a change of a member matters although it has no claim here. */
    boolean hasWithdrawn(NodeId member) {
        return withdrawn.containsKey(member);
    }

    /** Has the next review read the claim of a member, even if it was superseded. */
    void reconsider(NodeId member) {
        ClaimEntry claimEntry = superseded.remove(member);
        if (claimEntry != null) {
            claims.put(member, claimEntry);
        }
    }

    private static boolean isSameSubject(ClaimEntry claims, OwnedEntry entry) {
        return claims.entry().name().equals(entry.name());
    }

    /**
     * Computes the holder of each seat.
     *
     * @param counts whether a claim counts
     * @param isLive whether the incarnation that made a claim still runs
     */
    void review(Predicate<OwnedEntry> counts, Predicate<OwnedEntry> isLive, long now) {
        Set<NodeId> counting = new HashSet<>();
        Set<Scope> scopes = new HashSet<>();
        for (ClaimEntry claimEntry : claims.values()) {
            if (counts.test(claimEntry.entry())) {
                counting.add(claimEntry.party().node());
                scopes.add(claimEntry.party().scope());
            }
        }
        shared.clear();
        claims.values().stream()
                .filter(claimEntry -> !claimEntry.party().yields())
                .filter(claimEntry ->
                        NameSharing.shares(localScope, claimEntry.party().scope(), scopes))
                .forEach(claimEntry -> shared.put(claimEntry.party().node(), claimEntry));
        present.clear();
        List<Participant> participants = new ArrayList<>();
        int seats = 0;
        long first = Long.MAX_VALUE;
        for (ClaimEntry claimEntry : shared.values()) {
            if (counting.contains(claimEntry.party().node())) {
                Claim claim = claimEntry.claim();
                present.put(claimEntry.entry().owner(), claim);
                participants.add(new Participant(claimEntry.entry().owner(), claim.eligible(), claim.seats()));
                if (claim.joined() < first) {
                    first = claim.joined();
                    seats = claim.seats();
                }
            }
        }
        // The participant that joined first decides how many seats there are.
        int size = seats;
        present.values().removeIf(claim -> claim.seats() != size);
        holders = new Fence[size];
        claimants = new Fence[size];
        present.forEach((node, claim) -> {
            claim.held().forEach((seat, term) -> keepGreatest(holders, seat, new Fence(term, node)));
            claim.wanted().forEach((seat, term) -> keepGreatest(claimants, seat, new Fence(term, node)));
        });
        for (int seat = 0; seat < size; seat++) {
            Fence holder = holders[seat];
            if (holder != null) {
                lastHolders.put(seat, holder.holder());
            }
        }
        findSuccessors();
        view = new GroupView(
                holders,
                participants,
                Candidates.of(this),
                sharing(isLive, scopes, rivalry(counting, now)),
                vacancies.update(holders, now),
                Candidates.haveAllHandedOver(this));
    }

    /** Leaves the claims of departed members out of later reviews, if they no longer decide who gets a seat. */
    void setAsideSuperseded(Predicate<NodeId> isGone) {
        for (ClaimEntry claimEntry : List.copyOf(claims.values())) {
            NodeId node = claimEntry.entry().owner();
            if (!present.containsKey(node) && isSuperseded(claimEntry.claim()) && isGone.test(node)) {
                superseded.put(node, claimEntry);
                claims.remove(node);
            }
        }
    }

    private boolean isSuperseded(Claim claim) {
        return claim.held().entrySet().stream().allMatch(held -> hasLaterHolder(held.getKey(), held.getValue()))
                && claim.handOvers().stream()
                        .allMatch(to -> to.seats().stream().allMatch(seat -> hasLaterHolder(seat, to.term())));
    }

    private boolean hasLaterHolder(int seat, long term) {
        Fence holder = seat < holders.length ? holders[seat] : null;
        return holder != null && holder.term() > term;
    }

    private Rivalry rivalry(Set<NodeId> counting, long now) {
        if (contestable == null) {
            return Rivalry.NONE;
        }
        List<ScopedParticipant> parties = claims.values().stream()
                .map(ClaimEntry::party)
                .filter(party -> counting.contains(party.node()))
                .toList();
        Rivalry rivalry = Rivalry.of(contestable, self, nodeScope, !mayYield, parties);
        // The name of a lock outlasts its use anyway.
        return contestable.kind() == Kind.LOCK ? rivalry : absence.update(rivalry, now);
    }

    /** As {@link RivalAbsence#endsAt}. */
    long yieldsUntil() {
        return absence.endsAt();
    }

    /** The claim of a former incarnation does not matter here: the node may have been upgraded since. */
    private NameSharing sharing(Predicate<OwnedEntry> isLive, Set<Scope> scopes, Rivalry rivalry) {
        if (localScope.equals(Scope.NONE)) {
            return NameSharing.of(rivalry);
        }
        List<ScopedParticipant> parties = claims.values().stream()
                .filter(claimEntry -> isLive.test(claimEntry.entry()))
                .map(ClaimEntry::party)
                .toList();
        withdrawn.values().removeIf(last -> claims.isEmpty() || !isLive.test(last.entry()));
        List<Scope> former =
                withdrawn.values().stream().map(last -> last.party().scope()).toList();
        return NameSharing.of(self, localScope, parties, scopes, former, rivalry);
    }

    private static void keepGreatest(@Nullable Fence[] seats, int seat, Fence fence) {
        Fence other = seats[seat];
        if (other == null || other.compareTo(fence) < 0) {
            seats[seat] = fence;
        }
    }

    GroupView view() {
        return view;
    }

    /** How many seats there are; 0 without participants. */
    int seats() {
        return holders.length;
    }

    /** The fence of the node that has a seat; null if the seat is free. */
    @Nullable
    Fence holder(int seat) {
        return holders[seat];
    }

    /** The node that has a seat or had it last; null if this node has seen none. */
    @Nullable
    NodeId lastHolder(int seat) {
        return lastHolders.get(seat);
    }

    /** The greatest fence with which a node wants to take a seat; null if there is none. */
    @Nullable
    Fence claimant(int seat) {
        return claimants[seat];
    }

    /** The claims of the participants that are present and have the right number of seats. */
    Map<NodeId, Claim> present() {
        return present;
    }

    boolean isEmpty() {
        return claims.isEmpty() && superseded.isEmpty();
    }

    /** The nodes to which the last holders handed their seats, even if those holders are gone. */
    Map<Integer, NodeId> successors() {
        return successors;
    }

    private void findSuccessors() {
        successors.clear();
        Map<Integer, Long> terms = new HashMap<>();
        shared.values()
                .forEach(claimEntry ->
                        claimEntry.claim().held().forEach((seat, term) -> terms.merge(seat, term, Math::max)));
        for (ClaimEntry claimEntry : shared.values()) {
            for (HandOver handOver : claimEntry.claim().handOvers()) {
                if (claims.containsKey(handOver.successor()) && !shared.containsKey(handOver.successor())) {
                    // A node without a scope has named one of another application, whose claim this node never counts.
                    continue;
                }
                for (int seat : handOver.seats()) {
                    if (handOver.term() >= terms.getOrDefault(seat, 0L)) {
                        terms.put(seat, handOver.term());
                        successors.put(seat, handOver.successor());
                    }
                }
            }
        }
    }

    /** The scopes of the selected nodes that have a claim, whether they are present or lost. */
    List<Scope> scopes(Predicate<NodeId> selected) {
        return all(selected).map(each -> each.party().scope()).toList();
    }

    /** Whether one of the selected nodes, present or lost, shares the name and works without a lease. */
    boolean hasNodeWithoutLease(Predicate<NodeId> selected) {
        return all(selected)
                .anyMatch(each ->
                        !each.claim().exclusive() && each.party().scope().shares(localScope));
    }

    /** The nodes of this scope that have a claim and have left the cluster. */
    List<NodeId> departed(Function<NodeId, @Nullable MemberLiveness> roster) {
        return all(node -> Optional.ofNullable(roster.apply(node))
                        .filter(MemberLiveness::left)
                        .isPresent())
                .filter(each -> each.party().scope().shares(localScope))
                .map(each -> each.party().node())
                .sorted()
                .toList();
    }

    private Stream<ClaimEntry> all(Predicate<NodeId> selected) {
        return Stream.concat(claims.values().stream(), superseded.values().stream())
                .filter(each ->
                        !each.party().yields() && selected.test(each.party().node()));
    }

    /** The nodes that have a claim, whatever their scope. */
    Set<NodeId> owners() {
        return claims.keySet();
    }

    @Override
    public String toString() {
        return present.keySet() + " " + Arrays.toString(holders);
    }
}
