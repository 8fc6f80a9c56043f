package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.PeerAddress;
import java.util.function.BooleanSupplier;

/**
 * The membership of this node in the roster: writes its {@link LocalEntry} when it joins, changes its address or
 * leaves, and to refute other nodes' entries about it.
 */
final class LocalMembership {

    private final RosterContext context;
    private final MemberStore store;
    private final BooleanSupplier hasNeighbour;
    private final LocalEntry local;
    private boolean joined;

    /** Whether the entry was broadcast since this node has neighbours, or other nodes have it from before. */
    private boolean announced;

    /**
     * For a node that has not joined.
     *
     * @param hasNeighbour whether this node has a neighbour
     */
    LocalMembership(RosterSelf self, RosterContext context, MemberStore store, BooleanSupplier hasNeighbour) {
        this.context = context;
        this.store = store;
        this.hasNeighbour = hasNeighbour;
        this.local = new LocalEntry(self, context);
    }

    /** Whether this node has joined and not left since. */
    boolean isJoined() {
        return joined;
    }

    /** Whether broadcasts reach no other node: this node has no neighbour, or is not in the cluster. */
    boolean isIsolated() {
        return !joined || !hasNeighbour.getAsBoolean();
    }

    void join(long now) {
        joined = true;
        local.onRejoined();
        MemberEntry held = store.member(context.self());
        MemberEntry alive = local.entry(MemberStatus.ALIVE);
        // If the replica has an equal entry before this node wrote one, other nodes have it, too.
        announced = alive.equals(held);
        if (held != null && !store.isFormer(held.incarnation(), alive.incarnation()) && local.refute(held)) {
            alive = local.entry(MemberStatus.ALIVE);
        }
        store.putLocal(alive, now);
        announce(now);
    }

    void leave(long now) {
        MemberEntry left = local.entry(MemberStatus.LEFT);
        joined = false;
        store.putAndBroadcast(left, now);
    }

    /** This node advertises another address. */
    void onAddressChanged(PeerAddress address, long now) {
        local.onAddressChanged(address);
        if (joined) {
            write(now);
        }
    }

    /** The clock of this node was set back: it continues with that incarnation. */
    void onClockSetBack(long incarnation, long now) {
        local.continueAt(incarnation);
        if (joined) {
            store.putLocal(local.entry(MemberStatus.ALIVE), now);
            announced = false;
            announce(now);
        }
    }

    /** Others know this node by that incarnation. */
    void onHigherIncarnation(long incarnation, long now) {
        if (local.advancePast(incarnation) && joined) {
            write(now);
        }
    }

    /** Refutes an entry about this node, unless it equals the local one. */
    void onEntryAboutSelf(MemberEntry entry, long now) {
        if (joined && local.refute(entry)) {
            write(now);
        }
    }

    /** Broadcasts the entry if that is still to be done and reaches another node. */
    void announce(long now) {
        if (!announced && !isIsolated()) {
            announced = true;
            write(now);
        }
    }

    /** The last neighbour is lost: the entry is broadcast again when there is another. */
    void onLastNeighbourLost() {
        announced = false;
    }

    private void write(long now) {
        store.putAndBroadcast(local.entry(MemberStatus.ALIVE), now);
    }
}
