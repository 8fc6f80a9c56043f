package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Decides which broadcasts may prune edges. Where eager edges form a cycle, a node gets a duplicate, and one edge is
 * pruned. Two concurrent broadcasts could prune two edges of the cycle, and partition the tree. So all nodes choose the
 * same broadcast: the one whose origin has the least name and, among the concurrent broadcasts of that origin, the
 * least id.
 */
final class PruneArbiter {

    /** For how long after a broadcast of one node those of greater names prune no edges, in milliseconds. */
    static final long EXCLUSIVE_MILLIS = 2_000;

    /** Broadcasts that arrive within so many milliseconds of each other count as concurrent. */
    static final long CONCURRENT_MILLIS = 100;

    /** Values in a random order need about the logarithm of their number, and the chosen ones cover some seconds. */
    private static final int MAX_REMEMBERED = 64;

    private final Deque<Recent<NodeId>> origins = new ArrayDeque<>();
    private final Deque<Recent<MessageId>> ids = new ArrayDeque<>();
    private final Deque<MessageId> chosen = new ArrayDeque<>();
    private @Nullable NodeId chosenOrigin;
    private @Nullable MessageId lastChosen;
    private long chosenAt = Long.MIN_VALUE;

    private record Recent<T>(T value, long until) {}

    /** Considers a new broadcast, and returns whether it takes the place of a concurrent one that was chosen. */
    boolean consider(NodeId origin, MessageId id, long now) {
        if (!isLeast(origins, new Recent<>(origin, now + EXCLUSIVE_MILLIS), now)) {
            return false;
        }
        if (!origin.equals(chosenOrigin)) {
            chosenOrigin = origin;
            ids.clear();
        }
        if (!isLeast(ids, new Recent<>(id, now + CONCURRENT_MILLIS), now)) {
            return false;
        }
        boolean displaces = chosenAt > now - CONCURRENT_MILLIS;
        if (displaces) {
            chosen.remove(lastChosen);
        }
        if (chosen.size() == MAX_REMEMBERED) {
            chosen.removeFirst();
        }
        chosen.add(id);
        lastChosen = id;
        chosenAt = now;
        return displaces;
    }

    /** Adds a value to a sliding window, which keeps those that no lesser one has followed. */
    private static <T extends Comparable<T>> boolean isLeast(Deque<Recent<T>> window, Recent<T> added, long now) {
        while (!window.isEmpty() && window.getFirst().until() <= now) {
            window.removeFirst();
        }
        while (!window.isEmpty() && window.getLast().value().compareTo(added.value()) >= 0) {
            window.removeLast();
        }
        boolean least = window.isEmpty();
        if (window.size() < MAX_REMEMBERED) {
            window.add(added);
        }
        return least;
    }

    boolean mayPrune(MessageId id) {
        return chosen.contains(id);
    }

    /** The broadcast no longer prunes here. It may prune elsewhere, so concurrent broadcasts still must not. */
    void revoke(MessageId id) {
        chosen.remove(id);
    }

    void revokeAll() {
        chosen.clear();
    }
}
