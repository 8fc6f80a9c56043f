package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.state.claim.Claim.HandOver;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Tracks the hand-overs of a group's seats: those that this node announces, and those it received. On the loop. */
final class SeatHandOvers {

    /** How long a seat is reserved for the node to which it was handed. */
    static final long RESERVATION_MILLIS = 5_000;

    /** How long this node announces to whom it has handed seats. */
    static final long ANNOUNCE_MILLIS = 30_000;

    private final Map<Integer, NodeId> announced = new TreeMap<>();
    private final Map<Integer, Reservation> reservations = new HashMap<>();
    private long term;
    private long announcedUntil;

    /** A seat that was handed to a node, and when this node learned of it. */
    private record Reservation(NodeId successor, long since) {}

    /**
     * This node hands a seat over.
     *
     * @param latest the greatest known term of the seat
     */
    void announce(int seat, NodeId successor, long latest, long now) {
        announced.put(seat, successor);
        term = Math.max(term, latest);
        announcedUntil = now + ANNOUNCE_MILLIS;
    }

    /** Drops the announcements that have expired, and records those of other nodes. */
    void review(ClaimGroup known, long now) {
        if (announcedUntil <= now) {
            clear();
        }
        reservations.keySet().retainAll(known.successors().keySet());
        known.successors()
                .forEach((seat, successor) -> reservations.compute(
                        seat,
                        (key, old) -> old != null && old.successor().equals(successor)
                                ? old
                                : new Reservation(successor, now)));
    }

    /** Forgets all seats that this node has handed over. */
    void clear() {
        announced.clear();
        term = 0;
    }

    /** Until when the hand-overs are announced; {@link Long#MAX_VALUE} if there are none. */
    long announcedUntil() {
        return announced.isEmpty() ? Long.MAX_VALUE : announcedUntil;
    }

    boolean isEmpty() {
        return announced.isEmpty();
    }

    /** Until when a free seat is reserved for the node to which it was handed. */
    long reservedUntil(int seat, long now) {
        Reservation reservation = reservations.get(seat);
        return reservation == null ? now : reservation.since() + RESERVATION_MILLIS;
    }

    /** Whether a seat is reserved for a node because it was handed to it. */
    boolean isReservedFor(int seat, NodeId node, long now) {
        Reservation reservation = reservations.get(seat);
        return reservation != null
                && reservation.successor().equals(node)
                && now < reservation.since() + RESERVATION_MILLIS;
    }

    /** The hand-overs that this node announces. */
    List<HandOver> handOvers() {
        Map<NodeId, Set<Integer>> bySuccessor = new TreeMap<>();
        announced.forEach((seat, successor) ->
                bySuccessor.computeIfAbsent(successor, key -> new HashSet<>()).add(seat));
        List<HandOver> handOvers = new ArrayList<>();
        bySuccessor.forEach((successor, seats) -> handOvers.add(new HandOver(successor, term, seats)));
        return handOvers;
    }
}
