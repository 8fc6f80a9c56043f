package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The active view of HyParView, oldest peer first. Bounded; a list, not a map: it holds five, seldom more.
 */
final class ActiveView {

    private final int capacity;
    private final List<Neighbour> neighbours;

    ActiveView(int capacity) {
        this.capacity = capacity;
        this.neighbours = new ArrayList<>(capacity);
    }

    /** A peer and the edge agreed with it. */
    static final class Neighbour {

        private Peer peer;
        private long edge;
        private final long since;
        private long shuffledAt;
        private OptionalLong crossedEdge = OptionalLong.empty();

        private Neighbour(Peer peer, long edge, long since) {
            this.peer = peer;
            this.edge = edge;
            this.since = since;
            this.shuffledAt = since;
        }

        Peer peer() {
            return peer;
        }

        NodeId node() {
            return peer.node();
        }

        long edge() {
            return edge;
        }

        /**
         * Both sides agreed on another edge, or the peer advertises another address; it stays in the view throughout.
         */
        void update(Peer newPeer, long newEdge) {
            peer = newPeer;
            edge = newEdge;
        }

        /** Remembers the unused one of two proposals that crossed. It may still arrive over a superseded link. */
        void markCrossed(long unusedEdge) {
            crossedEdge = OptionalLong.of(unusedEdge);
        }

        boolean isCrossed(long otherEdge) {
            return otherEdge != edge && crossedEdge.equals(OptionalLong.of(otherEdge));
        }

        void markShuffled(long now) {
            shuffledAt = now;
        }
    }

    int size() {
        return neighbours.size();
    }

    boolean isEmpty() {
        return neighbours.isEmpty();
    }

    boolean isFull() {
        return neighbours.size() >= capacity;
    }

    boolean contains(NodeId node) {
        return get(node) != null;
    }

    @Nullable
    Neighbour get(NodeId node) {
        for (int i = 0; i < neighbours.size(); i++) {
            Neighbour neighbour = neighbours.get(i);
            if (neighbour.node().equals(node)) {
                return neighbour;
            }
        }
        return null;
    }

    boolean hasEdge(NodeId node, long edge) {
        Neighbour neighbour = get(node);
        return neighbour != null && neighbour.edge == edge;
    }

    void add(Peer peer, long edge, long now) {
        if (isFull() || contains(peer.node())) {
            throw new IllegalStateException(
                    "no place for " + peer.node() + " in an active view of " + neighbours.size());
        }
        neighbours.add(new Neighbour(peer, edge, now));
    }

    void remove(Neighbour neighbour) {
        neighbours.remove(neighbour);
    }

    void clear() {
        neighbours.clear();
    }

    List<Neighbour> all() {
        return List.copyOf(neighbours);
    }

    /** A random neighbour among those that are not excluded, each with the same probability; null if there is none. */
    @Nullable
    Neighbour random(RandomGenerator random, Predicate<NodeId> excluded) {
        List<Neighbour> left = new ArrayList<>(neighbours.size());
        for (Neighbour neighbour : neighbours) {
            if (!excluded.test(neighbour.node())) {
                left.add(neighbour);
            }
        }
        return left.isEmpty() ? null : left.get(random.nextInt(left.size()));
    }

    /**
     * The neighbour whose edge has waited longest for a shuffle, so that each is used within one round; null if empty.
     */
    @Nullable
    Neighbour leastRecentlyShuffled() {
        Neighbour longest = null;
        for (Neighbour neighbour : neighbours) {
            if (longest == null || neighbour.shuffledAt < longest.shuffledAt) {
                longest = neighbour;
            }
        }
        return longest;
    }

    List<ViewState.Active> snapshot() {
        List<ViewState.Active> snapshot = new ArrayList<>(neighbours.size());
        for (Neighbour neighbour : neighbours) {
            snapshot.add(new ViewState.Active(neighbour.peer, neighbour.edge, neighbour.since));
        }
        return snapshot;
    }
}
