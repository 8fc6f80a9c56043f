package io.barrel.p2p.internal.state.keyed;

import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Envelope;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Report;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal.Kind;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The other nodes that use a feature, and the messages that wait for them. The claims list those that are members. Any
 * other peer, such as one that has left and still serves requests, counts for as long as it answers pings. Times are
 * monotonic milliseconds. No I/O. On the loop.
 */
final class KeyedPeers {

    static final long PING_MILLIS = 500;

    /** A peer that is not listed is dropped after this silence. */
    static final long SILENCE_MILLIS = 5_000;

    /** A node that has left is cut off after this silence of all its peers, and so before they drop it. */
    private static final long CUT_OFF_MILLIS = 3_000;

    private static final int MAX_REMEMBERED = 1_024;

    /** Why a peer was dropped. */
    enum End {
        /** It has stopped, and all its messages have arrived. */
        STOPPED,
        /** It is dead, has restarted, or has stopped after a loss of messages. */
        FAILED,
        SILENT
    }

    interface Listener {

        /** A peer is new, or a message to it or from it may have been lost. */
        void onUnknownState(NodeId node);

        void onDropped(NodeId node, End end);
    }

    private static final class Peer {

        final List<KeyedMessage> outbox = new ArrayList<>();

        /** 0 until it has sent something. */
        long run;

        /** As in {@link Envelope}, until the peer has answered. */
        long droppedRun;

        long heardAt;
        boolean hasLeft;
        boolean needsHello;
        boolean hasMissedMessages;
    }

    private final NodeId self;
    private final long run;
    private final KeyedPorts ports;
    private final Listener listener;
    private final Map<NodeId, Peer> peers = new TreeMap<>();

    /** The peers that have something in their outboxes. */
    private final Map<NodeId, Peer> addressed = new LinkedHashMap<>();

    /** The run of each dropped peer that is to learn of it if it returns; otherwise 0. */
    private final Map<NodeId, Long> dropped = new LruMap<>(MAX_REMEMBERED);

    private Set<NodeId> listed = Set.of();
    private boolean hasLeft;
    private boolean wasLastSilent;
    private boolean goesOnAlone = true;
    private long heardAt;
    private long pingAt = Long.MAX_VALUE;
    private int inFlight;

    KeyedPeers(NodeId self, long run, KeyedPorts ports, Listener listener) {
        this.self = self;
        this.run = run;
        this.ports = ports;
        this.listener = listener;
    }

    Set<NodeId> names() {
        return peers.keySet();
    }

    /** Whether each peer has said that it has left the cluster, so that none will claim a seat. */
    boolean haveAllLeft() {
        return peers.values().stream().allMatch(peer -> peer.hasLeft);
    }

    boolean hasLeft() {
        return hasLeft;
    }

    /** Whether this node has left, and its peers may be about to drop it. */
    boolean isCutOff(long now) {
        return hasLeft && (peers.isEmpty() ? wasLastSilent : now - heardAt >= CUT_OFF_MILLIS);
    }

    /** Whether a payload has been sent, and has neither arrived nor failed. */
    boolean isSending() {
        return inFlight > 0 || !addressed.isEmpty();
    }

    /** A node that does not work while it drops a peer takes nothing from it, and so tells it nothing afterwards. */
    void setWorking(boolean isWorking) {
        goesOnAlone = isWorking;
        if (!isWorking) {
            dropped.replaceAll((node, droppedRun) -> 0L);
        }
    }

    /** Takes the participants of the group. A node that has left gets no gossip, and so relies on pings alone. */
    void update(Set<NodeId> participants, boolean left, long now) {
        Set<NodeId> before = listed;
        listed = left ? Set.of() : participants;
        if (left && !hasLeft) {
            heardAt = now;
        }
        if (!left || !hasLeft) {
            participants.stream().filter(node -> !before.contains(node)).forEach(node -> add(node, now));
        }
        hasLeft = left;
        for (NodeId node : before) {
            Peer peer = peers.get(node);
            if (peer != null && !listed.contains(node)) {
                peer.heardAt = now;
                pingAt = now;
            }
        }
    }

    private void add(NodeId node, long now) {
        if (!node.equals(self) && !peers.containsKey(node)) {
            Peer peer = new Peer();
            peer.heardAt = now;
            peer.droppedRun = Objects.requireNonNullElse(dropped.remove(node), 0L);
            peers.put(node, peer);
            pingAt = Math.min(pingAt, now + PING_MILLIS);
            greet(node);
        }
    }

    private void greet(NodeId node) {
        send(node, Signal.of(Kind.HELLO));
        listener.onUnknownState(node);
    }

    /** Another node has this peer, which may hold locks although the claims here do not list it. */
    void onMentioned(NodeId node, long now) {
        if (!dropped.containsKey(node) && !isDead(node)) {
            add(node, now);
        }
    }

    private boolean isDead(NodeId node) {
        return !hasLeft && !listed.contains(node) && ports.isDead(node);
    }

    /** Returns whether the messages count. Those of a dead node do not, until it has refuted that. */
    boolean onReceived(NodeId from, Envelope envelope, long now) {
        Peer known = peers.get(from);
        if (known != null && known.run != 0 && known.run != envelope.run()) {
            drop(from, End.FAILED);
        }
        if (!peers.containsKey(from) && !isDead(from)) {
            add(from, now);
        }
        Peer peer = peers.get(from);
        if (peer != null) {
            peer.run = envelope.run();
            peer.hasLeft = envelope.left();
            peer.heardAt = now;
            heardAt = now;
        }
        return peer != null;
    }

    /** Handles a signal that concerns no seat; false if it is another one. */
    boolean onSignal(NodeId from, Signal signal) {
        switch (signal.kind()) {
            case HELLO -> {
                send(from, Signal.of(Kind.PONG));
                listener.onUnknownState(from);
            }
            case PING -> send(from, Signal.of(Kind.PONG));
            case PONG -> Optional.ofNullable(peers.get(from)).ifPresent(peer -> peer.droppedRun = 0);
            case BYE -> drop(from, signal.value() == 1 ? End.STOPPED : End.FAILED);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void drop(NodeId node, End end) {
        Peer peer = peers.remove(node);
        if (peer != null) {
            addressed.remove(node);
            dropped.put(node, goesOnAlone ? peer.run : 0);
            wasLastSilent = end == End.SILENT;
            listener.onDropped(node, end);
        }
    }

    void onSent(NodeId to, boolean hasArrived, long now) {
        inFlight--;
        Peer peer = peers.get(to);
        if (peer != null && !hasArrived) {
            peer.needsHello = true;
            peer.hasMissedMessages = true;
            pingAt = Math.min(pingAt, now + PING_MILLIS);
        }
    }

    /** Pings, greets and drops the peers for which that is due, and returns when to call it again. */
    long advance(long now) {
        if (now >= pingAt) {
            pingAt = Long.MAX_VALUE;
            new TreeMap<>(peers).forEach((node, peer) -> review(node, peer, now));
        }
        return pingAt;
    }

    private void review(NodeId node, Peer peer, long now) {
        if (isDead(node)) {
            drop(node, End.FAILED);
        } else if (!listed.contains(node) && now - peer.heardAt >= SILENCE_MILLIS) {
            drop(node, End.SILENT);
        } else {
            if (peer.needsHello) {
                peer.needsHello = false;
                greet(node);
            }
            if (!listed.contains(node)) {
                send(node, Signal.of(Kind.PING));
                pingAt = now + PING_MILLIS;
            }
        }
    }

    void sayGoodbye() {
        peers.forEach((node, peer) -> send(node, new Signal(Kind.BYE, 0, 0, peer.hasMissedMessages ? 0 : 1)));
    }

    /** Queues a message until {@link #flush}. Drops it if that node is no peer. */
    void send(NodeId to, KeyedMessage message) {
        Peer peer = peers.get(to);
        if (peer != null) {
            peer.outbox.add(message);
            addressed.put(to, peer);
        }
    }

    boolean needsFlush() {
        return !addressed.isEmpty();
    }

    void flush() {
        addressed.forEach((node, peer) -> {
            boolean reports = peer.outbox.stream().anyMatch(Report.class::isInstance);
            List<NodeId> known = reports ? List.copyOf(peers.keySet()) : List.of();
            for (ByteBuffer payload : KeyedCodec.encode(
                    new Envelope(run, ports.wallMillis(), hasLeft, peer.droppedRun, known, peer.outbox))) {
                inFlight++;
                ports.send(node, payload);
            }
            peer.outbox.clear();
        });
        addressed.clear();
    }
}
