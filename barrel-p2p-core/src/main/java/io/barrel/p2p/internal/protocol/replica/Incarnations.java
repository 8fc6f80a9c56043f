package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/** Decides whether entries that are bound to an incarnation of a member are still valid. On the loop. */
public final class Incarnations {

    /**
     * How long entries are kept whose owner is not in the roster: it may learn of the member later than a state does.
     */
    static final long GRACE_MILLIS = 60_000;

    private final StatePorts ports;
    private long local;
    private long createdAtMillis;

    /** Creates a tracker for a state that starts now. */
    public Incarnations(StatePorts ports) {
        this.ports = ports;
        this.local = ports.incarnation();
        this.createdAtMillis = ports.wallMillis().getAsLong();
    }

    /** The incarnation of this node. */
    public long local() {
        return local;
    }

    /** This node continues with another incarnation. */
    public void setLocal(long incarnation) {
        local = incarnation;
    }

    /**
     * What the roster knows about a member; null if it does not know it. This node itself always counts as present,
     * because it may not have joined yet.
     */
    public @Nullable MemberLiveness liveness(NodeId node) {
        return node.equals(ports.self())
                ? new MemberLiveness(local, true, false)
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
        MemberLiveness liveness = liveness(member);
        return liveness != null && liveness.present() && isSame(incarnation, liveness.incarnation());
    }

    /**
     * Whether an incarnation has ended for good: the member has a later one, or the roster has removed the member.
     */
    public boolean hasEnded(NodeId member, long incarnation) {
        HybridClock clock = ports.clock();
        MemberLiveness liveness = liveness(member);
        if (liveness != null) {
            return clock.isLater(liveness.incarnation(), incarnation);
        }
        // If this state was created while the clock was ahead, the wait begins now.
        long now = ports.wallMillis().getAsLong();
        createdAtMillis = Math.min(createdAtMillis, now);
        long knownSince = Math.max(createdAtMillis, HybridClock.millis(incarnation));
        return clock.isAhead(incarnation) || now - knownSince > GRACE_MILLIS;
    }
}
