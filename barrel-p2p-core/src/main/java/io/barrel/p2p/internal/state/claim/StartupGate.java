package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds back claims after a start until this node knows enough of the cluster. A starting node knows only itself:
 * without this gate, all nodes that start together would claim the same seat. While the cluster refuses the node, its
 * silence proves nothing, so the gate is {@linkplain #isHeld held} for the claims that no lease guards. On the loop.
 */
final class StartupGate {

    /**
     * How long no member must have come up before this node claims something: the nodes of a starting cluster
     * discover each other in that time.
     */
    private static final long STABLE_MILLIS = 1_000;

    /** How often {@link #check} is called until the gate is open. */
    static final long CHECK_MILLIS = 250;

    /** If its neighbours do not answer, a node claims something after this many times the timeout. */
    private static final int TIMEOUT_FACTOR = 3;

    private final long timeoutMillis;
    private long startedAt;
    private long changedAt;
    private long syncsBefore;

    /** The neighbours that replicate claims. A set and no counter, because the loss of others is reported too. */
    private final Set<NodeId> neighbours = new HashSet<>();

    /** Since when there is a neighbour; {@link Long#MAX_VALUE} while there is none. */
    private long linkedSince = Long.MAX_VALUE;

    private boolean started;

    /** Whether this node has left the cluster. */
    private boolean left;

    private boolean open;

    private boolean refused;
    private boolean held;

    /** When the node was last refused, and how many syncs had completed when its latest neighbour came. */
    private long refusedAt;

    private long syncsAtNeighbourUp;

    /** Whether this node has no other node to wait for. */
    private boolean alone;

    /**
     * Creates a closed gate. Without neighbours, it opens after the timeout.
     */
    StartupGate(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    void onNeighbourUp(NodeId peer, long syncs, long now) {
        alone = false;
        neighbours.add(peer);
        syncsAtNeighbourUp = syncs;
        linkedSince = Math.min(linkedSince, now);
        onRejoin(syncs, now);
    }

    /** Begins the wait again if this node had left. */
    void onRejoin(long syncs, long now) {
        if (left) {
            left = false;
            begin(syncs, now);
        }
    }

    /** Returns whether that was the last neighbour. */
    boolean onNeighbourDown(NodeId peer) {
        boolean last = neighbours.remove(peer) && neighbours.isEmpty();
        if (last) {
            linkedSince = Long.MAX_VALUE;
        }
        return last;
    }

    /** Whether this node has not left its cluster, and is not held. */
    boolean isMember() {
        return !left && !held;
    }

    /**
     * Since when others can contradict this node; {@link Long#MAX_VALUE} while it has no neighbour.
     */
    long linkedSince() {
        return linkedSince;
    }

    /** Called if this node has no contact and no other node is about to dial it, so that it need not wait. */
    void onAlone() {
        alone = true;
    }

    /** Only a member that comes up prolongs the wait: one that fails or leaves brings no claims with it. */
    void onMemberChanged(@Nullable MemberLiveness member, long now) {
        if (member != null && member.present() && !member.suspected()) {
            changedAt = now;
        }
    }

    /** This node leaves the cluster. The wait begins again with its next neighbour. */
    void onLeave() {
        left = true;
        open = false;
    }

    private void begin(long syncs, long now) {
        started = true;
        startedAt = now;
        changedAt = now;
        syncsBefore = syncs;
    }

    boolean isOpen() {
        return open;
    }

    /** Whether this node is refused, or has yet to learn the claims of its cluster after a refusal. */
    boolean isHeld() {
        return held;
    }

    /**
     * Holds the gate during a refusal. When that ends, the wait of a start begins again.
     *
     * @return whether {@link #isHeld} has changed
     */
    boolean checkHold(boolean isRefused, long syncs, long now) {
        refusedAt = refused || isRefused ? now : refusedAt;
        refused = isRefused;
        alone &= !isRefused;
        boolean before = held;
        held = isRefused || (held && !hasWaited(syncs > syncsAtNeighbourUp, now - refusedAt, now));
        return held != before;
    }

    /**
     * Checks whether the gate can open.
     * @param awaitsCluster whether somebody may have newer data, so that the gate stays closed
     *
     * @param syncs how many anti-entropy sessions have completed
     * @return true once, when it opens
     */
    boolean check(BooleanSupplier awaitsCluster, long syncs, long now) {
        if (!started) {
            begin(syncs, now);
        }
        if (open || left) {
            return false;
        }
        if (awaitsCluster.getAsBoolean()) {
            startedAt = neighbours.isEmpty() ? startedAt : now;
            return false;
        }
        open = hasWaited(syncs > syncsBefore, now - startedAt, now);
        return open;
    }

    private boolean hasWaited(boolean synced, long waited, long now) {
        boolean stable = now - changedAt >= STABLE_MILLIS || waited >= timeoutMillis;
        return (synced && stable)
                || (neighbours.isEmpty() && (alone || waited >= timeoutMillis))
                || waited >= TIMEOUT_FACTOR * timeoutMillis;
    }
}
