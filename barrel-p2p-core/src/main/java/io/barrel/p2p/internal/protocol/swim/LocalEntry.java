package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.PeerAddress;
import org.jspecify.annotations.Nullable;

/** The roster entry of this node, and its refutations of other nodes' entries about it. */
final class LocalEntry {

    private final RosterSelf self;
    private final RosterContext context;
    private PeerAddress address;
    private long incarnation;
    private long refutation;
    private boolean left;
    private @Nullable MemberEntry published;

    LocalEntry(RosterSelf self, RosterContext context) {
        this.self = self;
        this.context = context;
        this.address = self.address();
        this.incarnation = self.incarnation();
    }

    /** The entry of a node that starts. */
    static MemberEntry alive(RosterSelf self, long since) {
        return new MemberEntry(
                self.node(),
                self.incarnation(),
                0,
                MemberStatus.ALIVE,
                self.address(),
                self.metadata(),
                since,
                null,
                null,
                self.version(),
                false,
                self.scopeHash());
    }

    /** The current entry. As long as nothing has changed it stays the same, including its time. */
    MemberEntry entry(MemberStatus status) {
        left = status == MemberStatus.LEFT;
        MemberEntry last = published;
        if (last != null
                && last.status() == status
                && last.incarnation() == incarnation
                && last.refutation() == refutation) {
            return last;
        }
        MemberEntry entry = new MemberEntry(
                self.node(),
                incarnation,
                refutation,
                status,
                address,
                self.metadata(),
                context.wallMillis(),
                null,
                null,
                self.version(),
                false,
                self.scopeHash());
        published = entry;
        return entry;
    }

    /** The node advertises another address: the next entry must replace the former one. */
    void onAddressChanged(PeerAddress to) {
        address = to;
        raise(incarnation, refutation);
    }

    /** The node continues with that incarnation, even if it is lower, and the next entry replaces the former one. */
    void continueAt(long at) {
        refutation = at == incarnation ? refutation + 1 : 0;
        incarnation = at;
    }

    /** The node joins again: the next entry must replace the one with which it left. */
    void onRejoined() {
        if (left) {
            raise(incarnation, refutation);
        }
    }

    /**
     * Refutes an entry about this node by a greater one; false if that is not necessary.
     *
     * @param received an entry from another node, or from this node itself
     */
    boolean refute(MemberEntry received) {
        boolean earlier = received.incarnation() < incarnation
                || (received.incarnation() == incarnation && received.refutation() < refutation);
        if (earlier || received.equals(published)) {
            return false;
        }
        // This process never had another address at that refutation, so a second process has the same incarnation.
        boolean shared = !received.address().equals(address);
        raise(received.incarnation(), shared ? MemberEntry.MAX_REFUTATION : received.refutation());
        return true;
    }

    /**
     * Continues with a later incarnation than the one by which others know this node; false if the present one is later
     * already.
     */
    boolean advancePast(long known) {
        if (known <= incarnation) {
            return false;
        }
        raise(known, 0);
        return true;
    }

    private void raise(long seenIncarnation, long seenRefutation) {
        boolean foreign = seenIncarnation > incarnation;
        if (foreign || seenRefutation >= MemberEntry.MAX_REFUTATION) {
            incarnation = seenIncarnation + 1;
            refutation = 0;
            context.effects().emit(new RosterOutput.AdoptIncarnation(incarnation));
        } else {
            refutation = seenRefutation + 1;
        }
    }
}
