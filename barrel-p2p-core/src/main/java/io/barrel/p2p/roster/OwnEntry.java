package io.barrel.p2p.roster;

import io.barrel.p2p.wire.PeerAddress;
import org.jspecify.annotations.Nullable;

/** The roster entry of this node, and its refutations of other nodes' entries about it. */
final class OwnEntry {

    private final RosterSelf self;
    private final RosterContext context;
    private PeerAddress address;
    private long incarnation;
    private long refutation;
    private boolean left;
    private @Nullable MemberEntry said;

    OwnEntry(RosterSelf self, RosterContext context) {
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
                self.version());
    }

    /** The current entry. As long as nothing has changed it stays the same, including its time. */
    MemberEntry entry(MemberStatus status) {
        left = status == MemberStatus.LEFT;
        MemberEntry last = said;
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
                self.version());
        said = entry;
        return entry;
    }

    /** The node advertises another address: the next entry must replace the former one. */
    void moved(PeerAddress to) {
        address = to;
        raise(incarnation, refutation);
    }

    /** The node continues with that incarnation, even if it is lower, and the next entry replaces the former one. */
    void goOn(long at) {
        refutation = at == incarnation ? refutation + 1 : 0;
        incarnation = at;
    }

    /** The node joins again: the next entry must replace the one with which it left. */
    void returned() {
        if (left) {
            raise(incarnation, refutation);
        }
    }

    /**
     * Refutes an entry about this node by a greater one; false if that is not necessary.
     *
     * @param heard an entry from another node, or from this node itself
     */
    boolean contradict(MemberEntry heard) {
        boolean earlier = heard.incarnation() < incarnation
                || (heard.incarnation() == incarnation && heard.refutation() < refutation);
        if (earlier || heard.equals(said)) {
            return false;
        }
        raise(heard.incarnation(), heard.refutation());
        return true;
    }

    /**
     * Continues with a later incarnation than the one by which others know this node; false if the present one is later
     * already.
     */
    boolean outdo(long known) {
        if (known <= incarnation) {
            return false;
        }
        raise(known, 0);
        return true;
    }

    private void raise(long heardIncarnation, long heardRefutation) {
        boolean foreign = heardIncarnation > incarnation;
        if (foreign || heardRefutation >= MemberEntry.MAX_REFUTATION) {
            incarnation = heardIncarnation + 1;
            refutation = 0;
            context.effects().emit(new RosterOutput.AdoptIncarnation(incarnation));
        } else {
            refutation = heardRefutation + 1;
        }
    }
}
