package io.barrel.p2p.node;

import io.barrel.p2p.gossip.GossipFrame;
import io.barrel.p2p.gossip.GossipInput;
import io.barrel.p2p.gossip.GossipMessage;
import io.barrel.p2p.gossip.Plumtree;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.ProtocolTimer;
import io.barrel.p2p.membership.MembershipMessage.Disconnect;
import io.barrel.p2p.roster.RosterReplica;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.Route;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The graceful leave: makes sure that the remaining members learn that this node leaves (docs/protocol.md, section
 * 8.3). Neighbours that leave at the same time no longer forward broadcasts. So this node probes whether each
 * neighbour stays, and while too few confirm, it notifies other members in growing waves. Members that stay also get
 * the recent roster updates of other nodes, which this node may have been the last to hold.
 */
final class Farewell {

    /** How many members must confirm that they stay: a single one may fail before it has forwarded the update. */
    static final int WITNESSES = 3;

    /** Time between two waves of dials, in milliseconds. */
    static final long WAVE_MILLIS = 50;

    /** How many members are dialled in the first wave; each later wave is twice as large. */
    static final int FIRST_WAVE = 4;

    /** Max neighbours and members that are probed. */
    static final int MOST = 128;

    /** How long neighbours may take to respond before others are dialled, in milliseconds. */
    static final long NEIGHBOURS_MILLIS = 150;

    /** How long the process waits for more confirmations when it has one, in milliseconds. */
    static final long FURTHER_MILLIS = 200;

    /** How long the process waits for responses, in milliseconds. */
    static final long PATIENCE_MILLIS = 500;

    /** The max wait where responses are slow, because machines are busy or far apart, in milliseconds. */
    static final long MOST_PATIENCE_MILLIS = 1_000;

    /** The process waits this many times as long as the slowest response took, within the two limits above. */
    private static final int SLOWEST_ANSWERS = 8;

    /** How long a node that keeps running continues to notify others, in milliseconds. */
    static final long LIMIT_MILLIS = 2_000;

    private final Plumtree gossip;
    private final RosterReplica roster;
    private final RandomGenerator random;
    private final Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects;

    /** Neighbours, and members that were dialled. */
    private final Set<NodeId> tried = new HashSet<>();

    /** Members that are being dialled. */
    private final Set<NodeId> dialled = new HashSet<>();

    /** The probes without a response. */
    private final Map<NodeId, Question> asked = new HashMap<>();

    /** The nodes to which broadcasts are still sent. */
    private final Set<NodeId> audience = new HashSet<>();

    /** Whether other members are being notified. */
    private boolean saying;

    /** Whether it was reported that the process may exit. */
    private boolean parted;

    /** When the node left. */
    private long since;

    /** How long the slowest response took, in milliseconds. */
    private long slowest;

    /** How many members the next wave dials. */
    private int wave;

    /** How many members have confirmed that they stay. */
    private int witnesses;

    /** A probe, which is sent over an edge that does not exist. */
    private record Question(long edge, long askedAt) {}

    Farewell(
            Plumtree gossip,
            RosterReplica roster,
            RandomGenerator random,
            Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects) {
        this.gossip = gossip;
        this.roster = roster;
        this.random = random;
        this.effects = effects;
    }

    /**
     * The node has left, and these were its neighbours. They were notified, and are still in the broadcast tree.
     */
    void begin(Collection<NodeId> neighbours, long now) {
        saying = true;
        parted = false;
        since = now;
        wave = FIRST_WAVE;
        slowest = 0;
        witnesses = 0;
        tried.addAll(neighbours);
        audience.addAll(neighbours);
        neighbours.forEach(neighbour -> ask(neighbour, now));
        schedule();
        proceed(now);
    }

    /** Leaving was requested again. */
    void repeat() {
        if (!saying || parted) {
            effects.emit(new NodeOutput.Parted());
        }
    }

    /** Probes a peer over an edge that does not exist. It responds that the edge is unknown, or that it leaves. */
    private void ask(NodeId peer, long now) {
        long edge = random.nextLong() | 1;
        asked.put(peer, new Question(edge, now));
        GossipFrame question = new GossipFrame(edge, new GossipMessage.Graft(List.of()));
        effects.send(peer, question);
    }

    /** A peer has refused an edge, which may answer a question. */
    void onAnswer(NodeId peer, Disconnect answer, long now) {
        Question question = asked.get(peer);
        if (question == null || question.edge() != answer.edge()) {
            return;
        }
        asked.remove(peer);
        slowest = Math.max(slowest, now - question.askedAt());
        if (answer.reason() != Disconnect.Reason.LEAVING) {
            witnesses++;
            if (witnesses <= WITNESSES) {
                gossip.handle(new GossipInput.HandOver(peer, NodeRoster.ROSTER, false), now);
            }
        }
        proceed(now);
    }

    /** A link is up, or was replaced. */
    void onLinked(NodeId peer, @Nullable Route over, long now) {
        if (over != null) {
            // The nodes in between may leave as well.
            onLost(peer, now);
            return;
        }
        if (dialled.remove(peer)) {
            audience.add(peer);
            gossip.handle(new GossipInput.HandOver(peer, NodeRoster.ROSTER, true), now);
            ask(peer, now);
        }
    }

    /** A link has ended, or a dial has failed. */
    void onLost(NodeId peer, long now) {
        dialled.remove(peer);
        asked.remove(peer);
        dismiss(peer, now);
        proceed(now);
    }

    private void dismiss(NodeId peer, long now) {
        if (audience.remove(peer)) {
            gossip.handle(new GossipInput.NeighborDown(peer), now);
        }
    }

    void onTimer(long now) {
        if (!saying) {
            return;
        }
        long passed = now - since;
        boolean heard = asked.isEmpty() && witnesses > 0;
        if (passed >= (heard ? FURTHER_MILLIS : patience())) {
            part();
        }
        if (passed >= LIMIT_MILLIS) {
            end(now);
            return;
        }
        if (witnesses < WITNESSES && (asked.isEmpty() || passed >= NEIGHBOURS_MILLIS)) {
            dialOthers();
        }
        schedule();
    }

    private long patience() {
        return Math.max(PATIENCE_MILLIS, Math.min(MOST_PATIENCE_MILLIS, SLOWEST_ANSWERS * slowest));
    }

    private void schedule() {
        effects.schedule(new NodeTimer.Farewell(), WAVE_MILLIS);
    }

    private void dialOthers() {
        for (Peer other : roster.anyAlive(Math.min(wave, MOST - tried.size()), tried::contains)) {
            tried.add(other.node());
            dialled.add(other.node());
            effects.connect(other);
        }
        wave *= 2;
    }

    /**
     * Ends if enough members have confirmed, or if there are no others. Must also be called when the roster changes.
     */
    void proceed(long now) {
        if (saying && asked.isEmpty() && (witnesses >= WITNESSES || isAlone())) {
            end(now);
        }
    }

    private boolean isAlone() {
        dialled.removeIf(node -> !roster.isAlive(node));
        return dialled.isEmpty() && roster.anyAlive(1, tried::contains).isEmpty();
    }

    private void part() {
        if (!parted) {
            parted = true;
            effects.emit(new NodeOutput.Parted());
        }
    }

    /** Notifies no more members, because enough have confirmed or because the node joins again. */
    void end(long now) {
        if (!saying) {
            return;
        }
        saying = false;
        List.copyOf(audience).forEach(peer -> dismiss(peer, now));
        tried.clear();
        dialled.clear();
        asked.clear();
        effects.cancel(new NodeTimer.Farewell());
        part();
    }
}
