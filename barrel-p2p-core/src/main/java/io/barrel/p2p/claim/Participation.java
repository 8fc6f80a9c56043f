package io.barrel.p2p.claim;

import io.barrel.p2p.claim.ClaimOptions.Placement;
import io.barrel.p2p.claim.OwnSeat.State;
import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    /** How long the set of candidates must have been stable before seats are rebalanced. */
    static final long CALM_MILLIS = 3_000;

    private final String group;
    private final NodeId self;
    private final HybridClock clock;
    private final Function<NodeId, @Nullable Standing> roster;
    private final Consumer<PartNotice> notices;
    private long joined;
    private long due = Long.MAX_VALUE;
    private final Map<Integer, OwnSeat> seats = new TreeMap<>();
    private final HandedSeats handed = new HandedSeats();
    private final Fitness fitness = new Fitness();
    private final Abstention abstention = new Abstention();
    private ClaimOptions options;
    private @Nullable Heirs heirs;
    private long candidatesSince;
    private boolean quitting;
    private boolean draining;
    private boolean heldElsewhere;

    /**
     * Takes part, without a seat yet.
     *
     * @param roster what is known about each node, this one included; null if the node is unknown
     * @param notices receives the seats that this node gets and loses
     */
    Participation(
            String group,
            NodeId self,
            HybridClock clock,
            Function<NodeId, @Nullable Standing> roster,
            Consumer<PartNotice> notices,
            ClaimOptions options) {
        this.group = group;
        this.self = self;
        this.clock = clock;
        this.roster = roster;
        this.notices = notices;
        this.options = options;
        this.joined = clock.now();
    }

    /** Takes part again, or with other options. */
    void enter(ClaimOptions newOptions, boolean isChecked, long now) {
        options = newOptions;
        heirs = null;
        fitness.begin(isChecked, now);
        quitting = false;
        draining = false;
        heldElsewhere = false;
    }

    /** The application has reported whether it can do the work. */
    void fit(boolean isFit, long now) {
        fitness.answered(isFit, now);
    }

    /** When {@link #review} is to be called next, even if nothing happens; {@link Long#MAX_VALUE} if never. */
    long due() {
        return due;
    }

    private void wakeAt(long time) {
        due = Math.min(due, time);
    }

    /**
     * The clock was ahead and has been corrected. The terms of this node are in the future, so it gives up its seats.
     */
    void setBack() {
        loseAll(LossReason.PAUSED);
        handed.clear();
        joined = clock.now();
    }

    /** Whether this node holds a seat or is about to, so that a pause matters. */
    boolean holds() {
        return !seats.isEmpty();
    }

    /** Whether this node has left the group and has no hand-over left to announce. */
    boolean isOver() {
        return quitting && seats.isEmpty() && handed.isEmpty();
    }

    /** Leaves the group. */
    void quit(Group known, long now) {
        quitting = true;
        fitness.begin(false, now);
        handOver(known, LossReason.RESIGNED, now);
    }

    /** Takes no more seats, and keeps each one until the application has released it. */
    void drain() {
        draining = true;
        seats.values().removeIf(own -> own.is(State.SETTLING));
    }

    /** The application cannot use a seat. It stays free for a while, unless it belongs on another node. */
    void decline(int seat, Fence fence, long pauseMillis, long now) {
        OwnSeat own = seats.get(seat);
        if (own != null && own.fence().equals(fence)) {
            abstention.decline(seat, pauseMillis, now);
            lose(seat, LossReason.UNFIT);
        }
    }

    /** Hands over all seats, and takes none for a while. */
    void resign(Group known, long abstainMillis, long now) {
        abstention.begin(abstainMillis, now);
        handOver(known, LossReason.RESIGNED, now);
    }

    /** Hands all seats to others, which may begin at once. */
    void handOver(Group known, LossReason reason, long now) {
        Map<NodeId, Claim> others = Candidates.of(known);
        others.remove(self);
        Heirs next = new Heirs(group, options.placement(), others);
        for (int seat : List.copyOf(seats.keySet())) {
            hand(seat, next.of(seat), reason, now);
        }
    }

    private void hand(int seat, @Nullable NodeId heir, LossReason reason, long now) {
        OwnSeat own = seats.get(seat);
        if (own != null && heir != null && !own.is(State.SETTLING)) {
            handed.tell(seat, heir, own.fence().term(), now);
        }
        lose(seat, reason);
    }

    private void lose(int seat, LossReason reason) {
        OwnSeat own = seats.remove(seat);
        if (own != null && !own.is(State.SETTLING)) {
            notices.accept(new SeatNotice.Lost(group, seat, own.fence(), reason));
        }
    }

    /** Gives up all seats without naming a successor, because the application may still be working. */
    void loseAll(LossReason reason) {
        List.copyOf(seats.keySet()).forEach(seat -> lose(seat, reason));
    }

    /** The application has finished with a seat that moves. */
    void released(int seat, Fence fence, long now) {
        OwnSeat own = seats.get(seat);
        if (own != null && own.fence().equals(fence)) {
            hand(seat, heirs == null ? null : heirs.of(seat), LossReason.MOVED, now);
        }
    }

    /** A resource refused this node because it has seen a greater fence. */
    void refused(Group known, int seat, Fence fence, Fence recorded, long now) {
        OwnSeat own = seats.get(seat);
        if (own == null || !own.fence().equals(fence) || recorded.compareTo(fence) <= 0) {
            return;
        }
        Fence holder = known.holder(seat);
        boolean elsewhere = holder != null && !holder.holder().equals(self);
        if (elsewhere || !clock.acceptable(recorded.term())) {
            abstention.refused(now);
        } else {
            // The node that had this fence is gone, and this node never learned of it. The next fence is greater than
            // it.
            clock.observe(recorded.term());
        }
        lose(seat, LossReason.OUTBID);
    }

    /**
     * Takes, keeps and gives up seats, according to what is known about the group.
     *
     * @param linkedSince since when this node has a neighbour; {@link Long#MAX_VALUE} if it has none
     */
    void review(Group known, boolean arrived, long linkedSince, long now) {
        if (fitness.mustAsk(now)) {
            notices.accept(new FitAsked(group));
        }
        due = fitness.askAt();
        if (now < abstention.until()) {
            wakeAt(abstention.until());
        }
        yieldToGreater(known, now);
        List<Integer> free = free(known);
        handed.review(known, now);
        if (!isEnough(known)) {
            loseAll(LossReason.TOO_FEW);
        } else if (!fitness.isFit()) {
            loseAll(LossReason.UNFIT);
        }
        settle(Candidates.isAlone(known, self) ? 0 : linkedSince, now);
        wakeAt(handed.toldUntil());
        Map<NodeId, Claim> candidates = Candidates.of(known);
        if (heirs == null || !heirs.areOf(candidates)) {
            candidatesSince = now;
        }
        Heirs next = new Heirs(group, options.placement(), candidates);
        heirs = next;
        if (!free.isEmpty() && isEligible(known, arrived, now) && candidates.containsKey(self)) {
            long term = clock.now();
            free.forEach(seat -> take(seat, next, new Fence(term, self), now));
        }
        move(next, now);
        preempt(candidates);
        if (options.placement() == Placement.FIRST) {
            notifyOfHolder(known.view().holder(0));
        }
    }

    private void notifyOfHolder(@Nullable Fence holder) {
        if (heldElsewhere != (holder != null && !holder.holder().equals(self))) {
            heldElsewhere = !heldElsewhere;
            notices.accept(new HeldElsewhere(group, heldElsewhere));
        }
    }

    /**
     * Gives up the seats for which another node has a greater fence. This node names that one as successor: others may
     * not know its claim yet, and would take the seat because it looks free.
     */
    private void yieldToGreater(Group known, long now) {
        if (known.seats() != 0 && known.seats() != options.seats()) {
            loseAll(LossReason.OUTBID);
        }
        for (int seat : List.copyOf(seats.keySet())) {
            OwnSeat own = seats.get(seat);
            if (own == null || seat >= known.seats()) {
                continue;
            }
            Fence holder = known.holder(seat);
            if (own.is(State.SETTLING)) {
                Fence claimant = known.claimant(seat);
                boolean isTaken = holder != null && !holder.holder().equals(self);
                if (isTaken || (claimant != null && claimant.compareTo(own.fence()) > 0)) {
                    seats.remove(seat);
                }
            } else if (holder != null && holder.compareTo(own.fence()) > 0) {
                handed.tell(seat, holder.holder(), holder.term(), now);
                lose(seat, LossReason.OUTBID);
            }
        }
    }

    /** The seats that no node has or wants to take. */
    private List<Integer> free(Group known) {
        return IntStream.range(0, known.seats())
                .filter(seat -> known.holder(seat) == null && known.claimant(seat) == null && !seats.containsKey(seat))
                .boxed()
                .toList();
    }

    /** As {@link ClaimCommand.Unopposed}. */
    void unopposed(Group known, long now) {
        if (Candidates.isAlone(known, self)) {
            settle(0, now + SETTLE_MILLIS);
        }
    }

    /** Holds the seats that no other node has claimed for long enough. A node that others cannot reach waits for them. */
    private void settle(long linkedSince, long now) {
        if (linkedSince > now) {
            return;
        }
        seats.replaceAll((seat, own) -> {
            if (!own.is(State.SETTLING)) {
                return own;
            }
            long settled = Math.max(own.due(), linkedSince + SETTLE_MILLIS);
            if (settled > now) {
                wakeAt(settled);
                return own;
            }
            return granted(seat, own.fence());
        });
    }

    private OwnSeat granted(int seat, Fence fence) {
        notices.accept(new SeatNotice.Granted(group, seat, fence));
        return new OwnSeat(fence, State.HELD, 0);
    }

    private void take(int seat, Heirs next, Fence fence, long now) {
        if (now < abstention.until(seat)) {
            wakeAt(abstention.until(seat));
            return;
        }
        if (handed.isFor(seat, self, now)) {
            // The former holder has finished and named only this node, so there is no need to wait.
            seats.put(seat, granted(seat, fence));
            return;
        }
        long reserved = handed.reservedUntil(seat, now);
        if (now < reserved) {
            wakeAt(reserved);
        } else if (self.equals(next.of(seat))) {
            long due = now + SETTLE_MILLIS;
            seats.put(seat, new OwnSeat(fence, State.SETTLING, due));
            wakeAt(due);
        }
    }

    /** Releases the seats that belong on another node, once the candidates have stayed the same for a while. */
    private void move(Heirs next, long now) {
        if (!options.moves()) {
            return;
        }
        for (int seat : List.copyOf(seats.keySet())) {
            OwnSeat own = seats.get(seat);
            if (own == null || own.is(State.SETTLING)) {
                continue;
            }
            NodeId heir = next.of(seat);
            if (own.is(State.RELEASING)) {
                if (self.equals(heir) && options.releaseMillis() == ClaimOptions.UNLIMITED) {
                    seats.put(seat, new OwnSeat(own.fence(), State.HELD, 0));
                    notices.accept(new MoveCancelled(group, seat, own.fence()));
                } else if (now >= own.due()) {
                    hand(seat, heir, LossReason.MOVED, now);
                } else {
                    wakeAt(own.due());
                }
            } else if (heir != null && !heir.equals(self)) {
                release(seat, own, now);
            }
        }
    }

    private void release(int seat, OwnSeat own, long now) {
        if (now < candidatesSince + CALM_MILLIS) {
            wakeAt(candidatesSince + CALM_MILLIS);
            return;
        }
        long due = now + options.releaseMillis();
        seats.put(seat, new OwnSeat(own.fence(), State.RELEASING, due));
        wakeAt(due);
        notices.accept(new SeatNotice.Releasing(group, seat, own.fence()));
    }

    /**
     * Gives way to a candidate with a higher priority that asks for it. It waits before it begins, so that the
     * application on this node has time to finish.
     */
    private void preempt(Map<NodeId, Claim> candidates) {
        boolean outranked = options.placement() == Placement.FIRST
                && candidates.values().stream()
                        .anyMatch(claim -> claim.preempt() && claim.priority() > options.priority());
        if (outranked) {
            loseAll(LossReason.OUTBID);
        }
    }

    private boolean isEligible(Group known, boolean arrived, long now) {
        return arrived && fitness.isFit() && !quitting && !draining && now >= abstention.until() && isEnough(known);
    }

    private boolean isEnough(Group known) {
        int minimum = options.minimumCandidates();
        return minimum <= 1 || Candidates.unsuspected(known, self, roster) >= minimum;
    }

    /** The claim that this node publishes. */
    Claim claim(Group known, boolean arrived, long now) {
        Map<Integer, Long> held = new HashMap<>();
        Map<Integer, Long> wanted = new HashMap<>();
        seats.forEach((seat, own) ->
                (own.is(State.SETTLING) ? wanted : held).put(seat, own.fence().term()));
        return new Claim(
                options.seats(),
                options.priority(),
                options.preempt(),
                isEligible(known, arrived, now),
                joined,
                held,
                wanted,
                handed.handOvers());
    }
}
