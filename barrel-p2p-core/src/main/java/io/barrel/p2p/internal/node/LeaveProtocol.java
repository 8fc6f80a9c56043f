package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Disconnect;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.Plumtree;
import io.barrel.p2p.internal.protocol.swim.RepairBackoff;
import io.barrel.p2p.internal.protocol.swim.RosterReplica;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The graceful leave: makes sure that the remaining members learn that this node leaves (docs/contributing/protocol.md,
 * section 8.3). Neighbours that leave at the same time no longer forward broadcasts. So this node probes whether each
 * neighbour stays, and while too few confirm, it notifies other members in growing waves. Members that stay also get
 * the recent roster updates of other nodes, which this node may have been the last to hold.
 */
final class LeaveProtocol {

    /** How many members must confirm that they stay: a single one may fail before it has forwarded the update. */
    static final int REQUIRED_CONFIRMATIONS = 3;

    /** Time between two waves of dials, in milliseconds. */
    static final long WAVE_MILLIS = 50;

    /** How many members are dialled in the first wave; each later wave is twice as large. */
    static final int FIRST_WAVE = 4;

    /** How many neighbours and other members are probed at most. */
    static final int MAX_PEERS = 128;

    /** How long neighbours may take to respond before others are dialled, in milliseconds. */
    static final long NEIGHBOUR_TIMEOUT_MILLIS = 150;

    /** How long the process waits for more confirmations when it has one, in milliseconds. */
    static final long CONFIRMED_TIMEOUT_MILLIS = 200;

    /** How long the process waits for responses, in milliseconds. */
    static final long MIN_TIMEOUT_MILLIS = 500;

    /** The max wait where responses are slow, because machines are busy or far apart, in milliseconds. */
    static final long MAX_TIMEOUT_MILLIS = 1_000;

    /** The process waits this many times as long as the slowest response took, within the two limits above. */
    private static final int TIMEOUT_FACTOR = 8;

    /** How long a node that keeps running continues to notify others, in milliseconds. */
    static final long MAX_DURATION_MILLIS = 2_000;

    private final Plumtree gossip;
    private final RosterReplica roster;
    private final RandomGenerator random;
    private final NodeEffects effects;

    /** Neighbours, and members that were dialled. */
    private final Set<NodeId> tried = new HashSet<>();

    /** Members that are being dialled. */
    private final Set<NodeId> dialled = new HashSet<>();

    /** The probes without a response. */
    private final Map<NodeId, PendingProbe> pending = new HashMap<>();

    /** The nodes to which broadcasts are still sent. */
    private final Set<NodeId> recipients = new HashSet<>();

    /** Whether other members are being notified. */
    private boolean active;

    /** Whether it was reported that the process may exit. */
    private boolean released;

    /** When the node left. */
    private long leftAt;

    /** How long the slowest response took, in milliseconds. */
    private long slowestResponse;

    /** How many members have answered since the last wave that they leave too. */
    private int leavers;

    /** When the last wave began. */
    private long waveAt;

    /** How many members the next wave dials. */
    private int waveSize;

    /** How many members have confirmed that they stay. */
    private int confirmations;
    /** Whether a former neighbour is among the members that have confirmed. */
    private boolean neighbourStays;

    /** A probe, which is sent over an edge that does not exist. */
    private record PendingProbe(long edge, long sentAt, boolean toNeighbour) {}

    LeaveProtocol(Plumtree gossip, RosterReplica roster, RandomGenerator random, NodeEffects effects) {
        this.gossip = gossip;
        this.roster = roster;
        this.random = random;
        this.effects = effects;
    }

    /**
     * Begins the protocol after the node has left. Its former neighbours have been notified, and are still in the
     * broadcast tree.
     */
    void begin(Collection<NodeId> neighbours, long now) {
        active = true;
        released = false;
        leftAt = now;
        waveAt = Long.MIN_VALUE;
        leavers = 0;
        waveSize = FIRST_WAVE;
        slowestResponse = 0;
        confirmations = 0;
        neighbourStays = false;
        tried.addAll(neighbours);
        recipients.addAll(neighbours);
        neighbours.forEach(neighbour -> sendProbe(neighbour, true, now));
        schedule();
        proceed();
    }

    /** Answers a repeated request to leave: at once, unless the first request still waits for confirmations. */
    void onLeaveRepeated() {
        if (!active || released) {
            effects.onLeaveCompleted();
        }
    }

    /** Probes a peer over an edge that does not exist. It responds that the edge is unknown, or that it leaves. */
    private void sendProbe(NodeId peer, boolean neighbour, long now) {
        long edge = random.nextLong() | 1;
        pending.put(peer, new PendingProbe(edge, now, neighbour));
        GossipFrame probe = new GossipFrame(edge, new GossipMessage.Graft(List.of()));
        effects.send(peer, probe);
    }

    /** Takes a peer's refusal of an edge, which may be its response to a probe. */
    void onResponse(NodeId peer, Disconnect response, long now) {
        PendingProbe probe = pending.get(peer);
        if (probe == null || probe.edge() != response.edge()) {
            return;
        }
        pending.remove(peer);
        slowestResponse = Math.max(slowestResponse, now - probe.sentAt());
        if (response.reason() == Disconnect.Reason.LEAVING) {
            leavers++;
        } else {
            confirmations++;
            neighbourStays |= probe.toNeighbour();
            if (confirmations <= REQUIRED_CONFIRMATIONS) {
                gossip.handOver(peer, NodeRoster.ROSTER, false, now);
            }
        }
        proceed();
    }

    /** Notifies and probes a dialled member once its link is up, or was replaced. */
    void onLinked(NodeId peer, @Nullable Route over, long now) {
        if (over != null) {
            // A relayed link does not count, because the relaying nodes may leave as well.
            onLost(peer);
            return;
        }
        if (dialled.remove(peer)) {
            recipients.add(peer);
            gossip.handOver(peer, NodeRoster.ROSTER, true, now);
            sendProbe(peer, false, now);
        }
    }

    /** Stops waiting for a peer whose link has ended, or whose dial has failed. */
    void onLost(NodeId peer) {
        dialled.remove(peer);
        pending.remove(peer);
        removeRecipient(peer);
        proceed();
    }

    private void removeRecipient(NodeId peer) {
        if (recipients.remove(peer)) {
            gossip.removePeer(peer);
        }
    }

    void onTimer(long now) {
        if (!active) {
            return;
        }
        long elapsed = now - leftAt;
        boolean confirmed = pending.isEmpty() && confirmations > 0;
        if (elapsed >= (confirmed ? CONFIRMED_TIMEOUT_MILLIS : timeout())) {
            release();
        }
        if (elapsed >= MAX_DURATION_MILLIS) {
            end();
            return;
        }
        if (confirmations < REQUIRED_CONFIRMATIONS && (pending.isEmpty() || elapsed >= NEIGHBOUR_TIMEOUT_MILLIS)) {
            dialOthers(now);
        }
        schedule();
    }

    private long timeout() {
        return Math.max(MIN_TIMEOUT_MILLIS, Math.min(MAX_TIMEOUT_MILLIS, TIMEOUT_FACTOR * slowestResponse));
    }

    private void schedule() {
        effects.schedule(new NodeTimer.Leave(), WAVE_MILLIS);
    }

    private void dialOthers(long now) {
        int size = Math.min(nextWaveSize(now), MAX_PEERS - tried.size());
        for (Peer other : roster.randomAlive(size, tried::contains)) {
            tried.add(other.node());
            dialled.add(other.node());
            effects.connect(other);
        }
    }

    /** Waves that back off still grow with each member that leaves too, because then few may stay. */
    private int nextWaveSize(long now) {
        long pause = roster.backoff().waveMillis(leftAt, now);
        int size = RepairBackoff.WAVE_SIZE * leavers;
        leavers = 0;
        if (pause == 0) {
            size = waveSize;
            waveSize *= 2;
            waveAt = now;
        } else if (now >= waveAt + pause) {
            size = Math.max(size, RepairBackoff.WAVE_SIZE);
            waveAt = now;
        }
        return size;
    }

    /**
     * Ends if enough members have confirmed, or if there are no others. Must also be called when the roster changes.
     */
    void proceed() {
        if (active && pending.isEmpty() && (confirmations >= REQUIRED_CONFIRMATIONS || isAlone())) {
            end();
        }
    }

    private boolean isAlone() {
        dialled.removeIf(node -> !roster.isAlive(node));
        return dialled.isEmpty() && roster.randomAlive(1, tried::contains).isEmpty();
    }

    private void release() {
        if (!released) {
            released = true;
            // A response shows that a neighbour has received what was sent before the probe.
            if (pending.values().stream().anyMatch(PendingProbe::toNeighbour)
                    || (confirmations > 0 && !neighbourStays)) {
                gossip.onLeaveUnconfirmed();
            }
            effects.onLeaveCompleted();
        }
    }

    /** Notifies no more members, because enough have confirmed or because the node joins again. */
    void end() {
        if (!active) {
            return;
        }
        active = false;
        List.copyOf(recipients).forEach(this::removeRecipient);
        tried.clear();
        dialled.clear();
        pending.clear();
        effects.cancel(new NodeTimer.Leave());
        release();
    }
}
