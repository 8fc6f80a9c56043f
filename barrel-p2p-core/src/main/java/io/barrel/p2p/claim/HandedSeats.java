package io.barrel.p2p.claim;

import io.barrel.p2p.claim.Claim.HandOver;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Tracks the hand-overs of a group's seats: those that this node announces, and those it received. On the loop. */
final class HandedSeats {

    /** How long a seat is reserved for the node to which it was handed. */
    static final long HEIR_MILLIS = 5_000;

    /** How long this node announces to whom it has handed seats. */
    static final long TOLD_MILLIS = 30_000;

    private final Map<Integer, NodeId> told = new TreeMap<>();
    private final Map<Integer, Heard> heard = new HashMap<>();
    private long term;
    private long toldUntil;

    /** A seat that was handed to a node, and when this node learned of it. */
    private record Heard(NodeId heir, long since) {}

    /**
     * This node hands a seat over.
     *
     * @param latest the greatest known term of the seat
     */
    void tell(int seat, NodeId heir, long latest, long now) {
        told.put(seat, heir);
        term = Math.max(term, latest);
        toldUntil = now + TOLD_MILLIS;
    }

    /** Drops the announcements that have expired, and records those of other nodes. */
    void review(Group known, long now) {
        if (toldUntil <= now) {
            clear();
        }
        heard.keySet().retainAll(known.heirs().keySet());
        known.heirs()
                .forEach((seat, heir) -> heard.compute(
                        seat, (key, old) -> old != null && old.heir().equals(heir) ? old : new Heard(heir, now)));
    }

    /** Forgets all seats that this node has handed over. */
    void clear() {
        told.clear();
        term = 0;
    }

    /** Until when the hand-overs are announced; {@link Long#MAX_VALUE} if there are none. */
    long toldUntil() {
        return told.isEmpty() ? Long.MAX_VALUE : toldUntil;
    }

    boolean isEmpty() {
        return told.isEmpty();
    }

    /** Until when a free seat is reserved for the node to which it was handed. */
    long reservedUntil(int seat, long now) {
        Heard of = heard.get(seat);
        return of == null ? now : of.since() + HEIR_MILLIS;
    }

    /** Whether a seat is reserved for a node because it was handed to it. */
    boolean isFor(int seat, NodeId node, long now) {
        Heard of = heard.get(seat);
        return of != null && of.heir().equals(node) && now < of.since() + HEIR_MILLIS;
    }

    /** The hand-overs that this node announces. */
    List<HandOver> handOvers() {
        Map<NodeId, Set<Integer>> byHeir = new TreeMap<>();
        told.forEach((seat, heir) ->
                byHeir.computeIfAbsent(heir, key -> new HashSet<>()).add(seat));
        List<HandOver> handOvers = new ArrayList<>();
        byHeir.forEach((heir, seats) -> handOvers.add(new HandOver(heir, term, seats)));
        return handOvers;
    }
}
