package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.protocol.replica.DeadlineQueue;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The groups in which this node takes part, indexed so that no input has to visit them all. On the loop. */
final class Participations {

    /** What a lease has to do with the seats of a group, which decides what a pause means for them. */
    enum Leasing {
        NONE,
        /** The holder of the seat works under a lease. */
        WORK,
        /** The lease decides who holds the seat. */
        SEAT
    }

    private final Map<String, Participation> all = new HashMap<>();
    private final Set<String> withQuorum = new HashSet<>();
    private final DeadlineQueue<String> due = new DeadlineQueue<>(Comparator.naturalOrder());
    private final Map<Leasing, Set<String>> withSeats = new EnumMap<>(Leasing.class);

    @Nullable
    Participation get(String group) {
        return all.get(group);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Whether this node has the seat of an election, or is about to. Visits all groups. */
    boolean leads() {
        return all.values().stream().anyMatch(participation -> participation.isElection() && participation.hasSeats());
    }

    boolean needsQuorum() {
        return !withQuorum.isEmpty();
    }

    /** The names of the groups, in order. */
    Collection<String> groups() {
        return all.keySet().stream().sorted().toList();
    }

    void forEach(BiConsumer<String, Participation> action) {
        new TreeMap<>(all).forEach(action);
    }

    /** Adds a participation, or indexes it again after a review. */
    void put(String group, Participation participation) {
        unindex(group);
        all.put(group, participation);
        if (participation.needsQuorum()) {
            withQuorum.add(group);
        }
        if (participation.due() != Long.MAX_VALUE) {
            due.add(group, participation.due());
        }
        if (participation.hasSeats()) {
            withSeats
                    .computeIfAbsent(leasing(participation), key -> new HashSet<>())
                    .add(group);
        }
    }

    private static Leasing leasing(Participation participation) {
        if (participation.awaitsLease()) {
            return Leasing.SEAT;
        }
        return participation.isExclusive() ? Leasing.WORK : Leasing.NONE;
    }

    void remove(String group) {
        unindex(group);
        all.remove(group);
    }

    private void unindex(String group) {
        due.remove(group);
        withQuorum.remove(group);
        withSeats.values().removeIf(groups -> groups.remove(group) && groups.isEmpty());
    }

    /** Whether this node had a seat in any group at its last review. */
    boolean hasSeats() {
        return !withSeats.isEmpty();
    }

    /** The groups with seats and one of those kinds of leasing, in order. Each is returned once for each review. */
    Set<String> pollWithSeats(Predicate<Leasing> selected) {
        Set<String> groups = new TreeSet<>();
        withSeats.entrySet().removeIf(kind -> selected.test(kind.getKey()) && groups.addAll(kind.getValue()));
        return groups;
    }

    /** The groups whose {@link Participation#due} time has come, in order. Each is returned once for each review. */
    Set<String> pollDue(long now) {
        Set<String> groups = new TreeSet<>();
        due.pollDue(now, groups::add);
        return groups;
    }

    /** When the next group is due; {@link Long#MAX_VALUE} if none is. */
    long nextDueAt() {
        return due.nextDeadline();
    }
}
