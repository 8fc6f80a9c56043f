package io.barrel.p2p.roster;

import io.barrel.p2p.wire.PeerAddress;
import java.util.function.BooleanSupplier;

/**
 * The membership of this node in the roster: writes its {@link OwnEntry} when it joins, changes its address or leaves,
 * and to refute other nodes' entries about it.
 */
final class OwnMembership {

    private final RosterContext context;
    private final MemberStore store;
    private final BooleanSupplier hasNeighbor;
    private final OwnEntry own;
    private boolean joined;

    /** Whether the entry was broadcast since this node has neighbours, or other nodes have it from before. */
    private boolean announced;

    /**
     * For a node that has not joined.
     *
     * @param hasNeighbor whether this node has a neighbour
     */
    OwnMembership(RosterSelf self, RosterContext context, MemberStore store, BooleanSupplier hasNeighbor) {
        this.context = context;
        this.store = store;
        this.hasNeighbor = hasNeighbor;
        this.own = new OwnEntry(self, context);
    }

    /** Whether this node has joined and not left since. */
    boolean isJoined() {
        return joined;
    }

    /** Whether broadcasts reach no other node: this node has no neighbour, or is not in the cluster. */
    boolean isCutOff() {
        return !joined || !hasNeighbor.getAsBoolean();
    }

    void join(long now) {
        joined = true;
        own.returned();
        MemberEntry held = store.member(context.self());
        MemberEntry alive = own.entry(MemberStatus.ALIVE);
        // If the replica has an equal entry before this node wrote one, other nodes have it, too.
        announced = alive.equals(held);
        if (held != null && !store.isFormer(held.incarnation(), alive.incarnation()) && own.contradict(held)) {
            alive = own.entry(MemberStatus.ALIVE);
        }
        store.conclude(alive, now);
        announce(now);
    }

    void leave(long now) {
        MemberEntry left = own.entry(MemberStatus.LEFT);
        joined = false;
        store.write(left, now);
    }

    /** This node advertises another address. */
    void moved(PeerAddress address, long now) {
        own.moved(address);
        if (joined) {
            write(now);
        }
    }

    /** The clock of this node was set back: it continues with that incarnation. */
    void setBack(long incarnation, long now) {
        own.goOn(incarnation);
        if (joined) {
            store.conclude(own.entry(MemberStatus.ALIVE), now);
            announced = false;
            announce(now);
        }
    }

    /** Others know this node by that incarnation. */
    void knownBy(long incarnation, long now) {
        if (own.outdo(incarnation) && joined) {
            write(now);
        }
    }

    /** Refutes an entry about this node, unless it equals the local one. */
    void heard(MemberEntry said, long now) {
        if (joined && own.contradict(said)) {
            write(now);
        }
    }

    /** Broadcasts the entry if that is still to be done and reaches another node. */
    void announce(long now) {
        if (!announced && !isCutOff()) {
            announced = true;
            write(now);
        }
    }

    /** The last neighbour is lost: the entry is broadcast again when there is another. */
    void lostLastNeighbor() {
        announced = false;
    }

    private void write(long now) {
        store.write(own.entry(MemberStatus.ALIVE), now);
    }
}
