package io.barrel.p2p.replica;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/** Decides whether entries that are bound to an incarnation of a member are still valid. On the loop. */
public final class Lives {

    /**
     * How long entries are kept whose owner is not in the roster: it may learn of the member later than a state does.
     */
    static final long GRACE_MILLIS = 60_000;

    private final PartPorts ports;
    private long own;
    private long bornMillis;

    /** Creates it for a state that starts now. */
    public Lives(PartPorts ports) {
        this.ports = ports;
        this.own = ports.incarnation();
        this.bornMillis = ports.wallMillis().getAsLong();
    }

    /** The incarnation of this node. */
    public long own() {
        return own;
    }

    /** This node continues with another incarnation. */
    public void continueAs(long incarnation) {
        own = incarnation;
    }

    /**
     * What the roster knows about a member; null if it does not know it. This node itself always counts as present,
     * because it may not have joined yet.
     */
    public @Nullable Standing standing(NodeId node) {
        return node.equals(ports.self())
                ? new Standing(own, true, false)
                : ports.roster().apply(node);
    }

    /**
     * Whether two incarnations of a node count as the same. A node whose clock was corrected takes a new incarnation
     * and keeps its entries. The roster may learn of that before or after a state, so both count meanwhile.
     */
    public boolean isSame(long incarnation, long other) {
        HybridClock clock = ports.clock();
        return incarnation == other || clock.isAhead(incarnation) != clock.isAhead(other);
    }

    /** Whether a member is alive or suspect, in that incarnation. */
    public boolean isPresent(NodeId member, long incarnation) {
        Standing standing = standing(member);
        return standing != null && standing.present() && isSame(incarnation, standing.incarnation());
    }

    /**
     * Whether an incarnation has ended for good: the member has a later one, or the roster has removed the member.
     */
    public boolean isOver(NodeId member, long incarnation) {
        HybridClock clock = ports.clock();
        Standing standing = standing(member);
        if (standing != null) {
            return clock.isLater(standing.incarnation(), incarnation);
        }
        // If this state was created while the clock was ahead, the wait begins now.
        long now = ports.wallMillis().getAsLong();
        bornMillis = Math.min(bornMillis, now);
        long knownSince = Math.max(bornMillis, HybridClock.millis(incarnation));
        return clock.isAhead(incarnation) || now - knownSince > GRACE_MILLIS;
    }
}
