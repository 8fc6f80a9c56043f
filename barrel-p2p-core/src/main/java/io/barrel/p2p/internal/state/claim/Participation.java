package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.internal.state.claim.LocalSeat.State;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The state machine of this node in one group: decides which seats it takes, keeps and releases. On the loop. */
final class Participation {

    /**
     * How long a new claim waits for a greater one before the application is notified. A broadcast that was lost has
     * been repeated by then.
     */
    static final long SETTLE_MILLIS = 1_000;

    /**
     * How long a claim of a quorum waits if the port of the last holder is closed. A firewall may reject packets to a
     * holder that still runs, and needs this time to notice that it is in the minority.
     */
    static final long QUORUM_SETTLE_MILLIS = 5_000;

    /** How long the set of candidates must have been stable before seats are rebalanced. */
    static final long STABLE_MILLIS = 3_000;

    private final String group;
    private final NodeId self;
    private final HybridClock clock;
    private final Function<NodeId, @Nullable MemberLiveness> roster;
    private final Consumer<StateNotice> notices;
    private long joined;
    private long due = Long.MAX_VALUE;
    private final Map<Integer, LocalSeat> seats = new TreeMap<>();
    private final SeatHandOvers handOvers = new SeatHandOvers();
    private final FitnessMonitor fitness = new FitnessMonitor();
    private final SeatBackoff backoff = new SeatBackoff();
    private ClaimOptions options;
    private @Nullable SeatAssignment assignment;
    private long candidatesSince;
    private long candidateAddedAt;

    /** When this node may claim after a quorum has formed: the other candidates need time to become eligible too. */
    private long claimsFrom = Long.MAX_VALUE;

    private Set<NodeId> knownParticipants = Set.of();
    private boolean quitting;
    private boolean draining;
    private boolean heldElsewhere;
    private boolean blocked;
    private @Nullable NodeId withoutLease;

    /**
     * Enters this node in the group, without a seat yet.
     *
     * @param roster what is known about each node, this one included; null if the node is unknown
     * @param notices receives the seats that this node gets and loses
     */
    Participation(
            String group,
            NodeId self,
            HybridClock clock,
            Function<NodeId, @Nullable MemberLiveness> roster,
            Consumer<StateNotice> notices,
            ClaimOptions options) {
        this.group = group;
        this.self = self;
        this.clock = clock;
        this.roster = roster;
        this.notices = notices;
        this.options = options;
        this.joined = clock.now();
    }

    boolean isExclusive() {
        return options.exclusive();
    }

    boolean isElection() {
        return options.placement() == Placement.FIRST;
    }

    boolean needsQuorum() {
        return options.minimumCandidates() > 1;
    }

    boolean awaitsLease() {
        return options.awaitsLease();
    }

    /** Enters this node in the group again, or changes its options. */
    void enter(ClaimOptions newOptions, boolean isChecked, long now) {
        options = newOptions;
        assignment = null;
        fitness.begin(isChecked, now);
        quitting = false;
        draining = false;
        heldElsewhere = false;
    }

    /** The application has reported whether it can do the work. */
    void onFitness(boolean isFit, long now) {
        fitness.onResponse(isFit, now);
    }

    /** When {@link #review} is to be called next, even if nothing happens; {@link Long#MAX_VALUE} if never. */
    long due() {
        return due;
    }

    void wakeAt(long time) {
        due = Math.min(due, time);
    }

    /**
     * The clock was ahead and has been corrected. The terms of this node are in the future, so it releases its seats.
     */
    void onClockSetBack() {
        loseAll(LossReason.PAUSED);
        handOvers.clear();
        joined = clock.now();
    }

    /** Whether this node holds a seat or is about to, so that a pause matters. */
    boolean hasSeats() {
        return !seats.isEmpty();
    }

    /** Whether this node has left the group and has no hand-over left to announce. */
    boolean isFinished() {
        return quitting && seats.isEmpty() && handOvers.isEmpty();
    }

    /** Leaves the group. */
    void quit(ClaimGroup known, long now) {
        quitting = true;
        notifyOfMixedGuarantees(known);
        fitness.begin(false, now);
        handOver(known, LossReason.RESIGNED, now);
    }

    /** Takes no more seats, and keeps each one until the application has released it. */
    void drain() {
        draining = true;
        seats.values().removeIf(local -> local.is(State.SETTLING));
    }

    /** The application cannot use a seat. It stays free for a while, unless it belongs on another node. */
    void decline(int seat, Fence fence, long pauseMillis, long now) {
        LocalSeat local = seats.get(seat);
        if (local != null && local.fence().equals(fence)) {
            backoff.decline(seat, pauseMillis, now);
            lose(seat, LossReason.UNFIT);
        }
    }

    /** Hands over all seats, and takes none for a while. */
    void resign(ClaimGroup known, long abstainMillis, long now) {
        backoff.begin(abstainMillis, now);
        handOver(known, LossReason.RESIGNED, now);
    }

    /** Hands all seats to others, which may begin at once. */
    void handOver(ClaimGroup known, LossReason reason, long now) {
        Map<NodeId, Claim> others = Candidates.of(known);
        others.remove(self);
        SeatAssignment next = new SeatAssignment(group, options.placement(), others);
        for (int seat : List.copyOf(seats.keySet())) {
            handOverSeat(seat, next.assignee(seat), reason, now);
        }
    }

    private void handOverSeat(int seat, @Nullable NodeId successor, LossReason reason, long now) {
        LocalSeat local = seats.get(seat);
        if (local != null && successor != null && !local.is(State.SETTLING)) {
            handOvers.announce(seat, successor, local.fence().term(), now);
        }
        lose(seat, reason);
    }

    private void lose(int seat, LossReason reason) {
        LocalSeat local = seats.remove(seat);
        if (local != null && !local.is(State.SETTLING)) {
            notices.accept(new SeatNotice.Lost(group, seat, local.fence(), reason));
        }
    }

    /** Releases all seats without naming a successor, because the application may still be working. */
    void loseAll(LossReason reason) {
        List.copyOf(seats.keySet()).forEach(seat -> lose(seat, reason));
    }

    /** While there is a reason, this node holds no seat. It still claims seats, and they settle. */
    void setBlocked(@Nullable LossReason reason) {
        if (reason != null && !blocked) {
            List.copyOf(seats.keySet()).stream()
                    .filter(seat -> !Objects.requireNonNull(seats.get(seat)).is(State.SETTLING))
                    .forEach(seat -> lose(seat, reason));
        }
        blocked = reason != null;
    }

    /** The application has finished with a seat that moves. */
    void onReleased(int seat, Fence fence, long now) {
        LocalSeat local = seats.get(seat);
        if (local != null && local.fence().equals(fence)) {
            handOverSeat(seat, assignment == null ? null : assignment.assignee(seat), LossReason.MOVED, now);
        }
    }

    /** A resource refused this node because it has seen a greater fence. */
    void onRefused(ClaimGroup known, int seat, Fence fence, Fence recorded, long now) {
        LocalSeat local = seats.get(seat);
        if (local == null || !local.fence().equals(fence) || recorded.compareTo(fence) <= 0) {
            return;
        }
        Fence holder = known.holder(seat);
        boolean elsewhere = holder != null && !holder.holder().equals(self);
        if (elsewhere || !clock.isAcceptable(recorded.term())) {
            backoff.onRefused(now);
        } else {
            // The node that had the recorded fence is gone, and this node never learned of that fence. Observing its
            // term makes the next fence of this node greater.
            clock.observe(recorded.term());
        }
        lose(seat, LossReason.OUTBID);
    }

    /**
     * Takes, keeps and releases seats, according to what is known about the group.
     *
     * @param linkedSince since when this node has a neighbour; {@link Long#MAX_VALUE} if it has none
     * @param readUntil up to when it has read the claims of others, which lies in the past after a pause
     * @param quietAt until when a burst of claims keeps the loop busy; it delays only seats that no node has had
     */
    void review(ClaimGroup known, boolean gateOpen, long linkedSince, long readUntil, long quietAt, long now) {
        if (fitness.pollCheckDue(now)) {
            notices.accept(new FitnessCheckRequested(group));
        }
        due = fitness.nextCheckAt();
        if (now < backoff.until()) {
            wakeAt(backoff.until());
        }
        yieldToGreater(known, now);
        List<Integer> free = freeSeats(known);
        handOvers.review(known, now);
        if (!hasEnoughCandidates(known)) {
            loseAll(LossReason.TOO_FEW);
            claimsFrom = Long.MAX_VALUE;
        } else {
            claimsFrom = Math.min(claimsFrom, options.minimumCandidates() > 1 ? now + SETTLE_MILLIS : now);
        }
        if (!fitness.isFit()) {
            loseAll(LossReason.UNFIT);
        }
        boolean alone = Candidates.isAlone(known, self);
        long knownUntil = alone || awaitsLease() ? now : readUntil;
        settle(known, alone ? 0 : linkedSince, knownUntil, quietAt, now);
        wakeAt(handOvers.announcedUntil());
        Map<NodeId, Claim> candidates = Candidates.of(known);
        if (assignment == null || !assignment.hasCandidates(candidates)) {
            candidatesSince = now;
        }
        if (!knownParticipants.containsAll(candidates.keySet())) {
            candidateAddedAt = now;
        }
        // Another participant that becomes eligible does its own waiting, so only this node counts as a new candidate
        // when it becomes eligible again.
        knownParticipants = new HashSet<>(known.present().keySet());
        if (!candidates.containsKey(self)) {
            knownParticipants.remove(self);
        }
        SeatAssignment next = new SeatAssignment(group, options.placement(), candidates);
        assignment = next;
        if (!free.isEmpty() && isEligible(known, gateOpen, now) && candidates.containsKey(self)) {
            long term = clock.now();
            free.forEach(seat -> tryClaim(known, seat, next, new Fence(term, self), knownUntil, now));
        }
        rebalance(next, now);
        preempt(candidates);
        notifyOfMixedGuarantees(known);
        if (options.placement() == Placement.FIRST) {
            notifyOfHolder(known.view().holder(0));
        }
    }

    private void notifyOfMixedGuarantees(ClaimGroup known) {
        NodeId bestEffort = options.exclusive() && !quitting ? Candidates.withoutLease(known, self) : null;
        if (!Objects.equals(bestEffort, withoutLease)) {
            withoutLease = bestEffort;
            notices.accept(new MixedGuarantees(group, bestEffort));
        }
    }

    private void notifyOfHolder(@Nullable Fence holder) {
        if (heldElsewhere != (holder != null && !holder.holder().equals(self))) {
            heldElsewhere = !heldElsewhere;
            notices.accept(new HeldElsewhere(group, heldElsewhere));
        }
    }

    /**
     * Releases the seats for which another node has a greater fence. This node names that one as successor: others may
     * not know its claim yet, and would take the seat because it looks free.
     */
    private void yieldToGreater(ClaimGroup known, long now) {
        if (known.seats() != 0 && known.seats() != options.seats()) {
            loseAll(LossReason.OUTBID);
        }
        for (int seat : List.copyOf(seats.keySet())) {
            LocalSeat local = seats.get(seat);
            if (local == null || seat >= known.seats()) {
                continue;
            }
            Fence holder = known.holder(seat);
            if (local.isWanted()) {
                Fence claimant = known.claimant(seat);
                boolean isTaken = holder != null && !holder.holder().equals(self);
                if (isTaken || (claimant != null && claimant.compareTo(local.fence()) > 0)) {
                    lose(seat, LossReason.OUTBID);
                }
            } else if (holder != null && holder.compareTo(local.fence()) > 0) {
                handOvers.announce(seat, holder.holder(), holder.term(), now);
                lose(seat, LossReason.OUTBID);
            }
        }
    }

    /** The seats that no node has or wants to take. */
    private List<Integer> freeSeats(ClaimGroup known) {
        return IntStream.range(0, known.seats())
                .filter(seat -> known.holder(seat) == null && known.claimant(seat) == null && !seats.containsKey(seat))
                .boxed()
                .toList();
    }

    /** As {@link ClaimCommand.Unopposed}. */
    void unopposed(ClaimGroup known, long now) {
        if (Candidates.isAlone(known, self)) {
            settle(known, 0, now + SETTLE_MILLIS, Long.MIN_VALUE, now);
        }
    }

    /** Holds the seats that no other node has claimed for long enough. An unreachable node waits for the others. */
    private void settle(ClaimGroup known, long linkedSince, long readUntil, long quietAt, long now) {
        if (linkedSince > now || blocked) {
            return;
        }
        seats.replaceAll((seat, local) -> {
            if (!local.is(State.SETTLING)) {
                return local;
            }
            long settled = Math.max(local.due(), linkedSince + SETTLE_MILLIS);
            if (known.lastHolder(seat) == null) {
                settled = Math.max(settled, Math.min(quietAt, settled + ClaimBursts.MAX_DELAY_MILLIS));
            }
            if (settled > readUntil) {
                wakeAt(settled > now ? settled : now + StartupGate.CHECK_MILLIS);
                return local;
            }
            return settled(seat, local.fence());
        });
    }

    private LocalSeat settled(int seat, Fence fence) {
        if (!options.awaitsLease()) {
            return granted(seat, fence);
        }
        notices.accept(new SeatNotice.Chosen(group, seat, fence));
        return new LocalSeat(fence, State.CHOSEN, 0);
    }

    /** As {@link ClaimCommand.Leased}. The seat gets the term of the lease, unless other nodes would refuse that. */
    void onLeased(int seat, Fence fence, long term) {
        LocalSeat local = seats.get(seat);
        if (local == null || !local.is(State.CHOSEN) || !local.fence().equals(fence)) {
            return;
        }
        Fence held = fence;
        if (term > fence.term() && clock.isAcceptable(term)) {
            clock.advanceTo(term);
            held = new Fence(term, self);
        }
        seats.put(seat, granted(seat, held));
    }

    private LocalSeat granted(int seat, Fence fence) {
        notices.accept(new SeatNotice.Granted(group, seat, fence));
        return new LocalSeat(fence, State.HELD, 0);
    }

    private void tryClaim(ClaimGroup known, int seat, SeatAssignment next, Fence fence, long readUntil, long now) {
        if (now < backoff.until(seat)) {
            wakeAt(backoff.until(seat));
            return;
        }
        if (handOvers.isReservedFor(seat, self, now)) {
            if (readUntil < now || blocked) {
                // After a pause, the others may stop waiting for this node before they get its claim.
                seats.put(seat, new LocalSeat(fence, State.SETTLING, now));
                wakeAt(now + StartupGate.CHECK_MILLIS);
            } else {
                // The former holder has finished and named only this node, so there is no need to wait.
                seats.put(seat, settled(seat, fence));
            }
            return;
        }
        long reserved = Math.max(claimsFrom, handOvers.reservedUntil(seat, now));
        if (now < reserved) {
            wakeAt(reserved);
        } else if (self.equals(next.assignee(seat))) {
            long due = settledAt(known.lastHolder(seat), now);
            seats.put(seat, new LocalSeat(fence, State.SETTLING, due));
            wakeAt(due);
        }
    }

    /**
     * When a claim that is made now has settled. If the last holder has ended, all nodes choose the same successor from
     * the candidates that they know. So only a new candidate needs time, because the others may not know it yet.
     */
    private long settledAt(@Nullable NodeId lastHolder, long now) {
        MemberLiveness liveness = lastHolder == null ? null : roster.apply(lastHolder);
        if (liveness == null || !liveness.ended()) {
            return now + SETTLE_MILLIS;
        }
        return options.minimumCandidates() > 1
                ? now + QUORUM_SETTLE_MILLIS
                : Math.max(now, candidateAddedAt + SETTLE_MILLIS);
    }

    /** Releases the seats that belong on another node, once the candidates have stayed the same for a while. */
    private void rebalance(SeatAssignment next, long now) {
        if (!options.moves()) {
            return;
        }
        for (int seat : List.copyOf(seats.keySet())) {
            LocalSeat local = seats.get(seat);
            if (local == null || local.is(State.SETTLING)) {
                continue;
            }
            NodeId successor = next.assignee(seat);
            if (local.is(State.RELEASING)) {
                if (self.equals(successor) && options.releaseMillis() == ClaimOptions.UNLIMITED) {
                    seats.put(seat, new LocalSeat(local.fence(), State.HELD, 0));
                    notices.accept(new MoveCancelled(group, seat, local.fence()));
                } else if (now >= local.due()) {
                    handOverSeat(seat, successor, LossReason.MOVED, now);
                } else {
                    wakeAt(local.due());
                }
            } else if (successor != null && !successor.equals(self)) {
                release(seat, local, successor, now);
            }
        }
    }

    private void release(int seat, LocalSeat local, NodeId successor, long now) {
        if (now < candidatesSince + STABLE_MILLIS) {
            wakeAt(candidatesSince + STABLE_MILLIS);
            return;
        }
        if (options.releaseMillis() == 0) {
            handOverSeat(seat, successor, LossReason.MOVED, now);
            return;
        }
        long due = now + options.releaseMillis();
        seats.put(seat, new LocalSeat(local.fence(), State.RELEASING, due));
        wakeAt(due);
        notices.accept(new SeatNotice.Releasing(group, seat, local.fence()));
    }

    /**
     * Gives up the seats if a candidate with a higher priority preempts this node. That candidate waits before it
     * begins, so that the application on this node has time to finish.
     */
    private void preempt(Map<NodeId, Claim> candidates) {
        boolean outranked = options.placement() == Placement.FIRST
                && candidates.values().stream()
                        .anyMatch(claim -> claim.preempt() && claim.priority() > options.priority());
        if (outranked) {
            loseAll(LossReason.OUTBID);
        }
    }

    private boolean isEligible(ClaimGroup known, boolean gateOpen, long now) {
        return gateOpen
                && fitness.isFit()
                && !quitting
                && !draining
                && now >= backoff.until()
                && hasEnoughCandidates(known);
    }

    private boolean hasEnoughCandidates(ClaimGroup known) {
        int minimum = options.minimumCandidates();
        return minimum <= 1 || Candidates.unsuspected(known, self, roster) >= minimum;
    }

    /** The claim that this node publishes. */
    Claim claim(ClaimGroup known, boolean gateOpen, long now) {
        Map<Integer, Long> held = new HashMap<>();
        Map<Integer, Long> wanted = new HashMap<>();
        seats.forEach((seat, local) ->
                (local.isWanted() ? wanted : held).put(seat, local.fence().term()));
        return new Claim(
                options.seats(),
                options.priority(),
                options.preempt(),
                isEligible(known, gateOpen, now),
                joined,
                held,
                wanted,
                handOvers.handOvers(),
                options.exclusive());
    }
}
