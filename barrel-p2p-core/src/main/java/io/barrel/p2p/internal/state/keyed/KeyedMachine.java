package io.barrel.p2p.internal.state.keyed;

import com.dynatrace.hash4j.hashing.Hashing;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Envelope;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Report;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal.Kind;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Moves the seats to which keys belong, for a feature that keeps state by key (docs/contributing/protocol.md, Keys).
 *
 * <p>The claims choose the owner of a seat. It queries each peer and itself, and opens the seat when all have reported
 * what they have of it. A client that has answered takes no message of an earlier owner any more, and an earlier owner
 * that has answered has stopped serving. So one exchange covers both a graceful move and a crash.
 *
 * <p>Times are monotonic milliseconds. No I/O. On the loop, where each input stands between {@link #begin} and
 * {@link #end}.
 */
public abstract sealed class KeyedMachine permits KeyedLocks, KeyedBuckets {

    /** How many seats a feature has. All nodes must agree on it, and on {@link #seatOf}. */
    public static final int SEATS = 64;

    /** How long a call waits for a seat that has had no owner since the start of this node, in milliseconds. */
    static final long FIRST_OWNER_MILLIS = 30_000;

    /** More than the tokens that an owner can give out before its clock has reached the first of them. */
    private static final long TOKEN_GAP = 1L << 24;

    /** The owner that this node has answered last. */
    static final class Session {

        final Fence fence;
        boolean isOpen;

        /** How far the clock of that owner is ahead. Its tokens follow that clock, also those that nobody reports. */
        long aheadMillis;

        Session(Fence fence) {
            this.fence = fence;
        }
    }

    private static final class Owned {

        final Fence fence;

        /** The nodes that have yet to report. */
        final Set<NodeId> awaited = new HashSet<>();

        long firstToken;
        boolean isOpen;

        Owned(Fence fence) {
            this.fence = fence;
            this.firstToken = fence.term();
        }
    }

    final NodeId self;
    final KeyedPorts ports;
    final KeyedPeers peers;
    long now;

    private final long run;
    private final @Nullable Session[] sessions = new Session[SEATS];
    private final long[] floors = new long[SEATS];
    private final Map<Integer, Owned> owned = new TreeMap<>();
    private final Deque<KeyedMessage> toSelf = new ArrayDeque<>();
    private List<NodeId> departed = List.of();
    private long lastId;
    private boolean isStopped;
    private volatile int openSeats;

    /** @param run random, and not 0 */
    KeyedMachine(NodeId self, long run, KeyedPorts ports) {
        this.self = self;
        this.run = run;
        // So that no message for an earlier run of this node matches a request of this one.
        this.lastId = run;
        this.ports = ports;
        this.peers = new KeyedPeers(self, run, ports, new OfPeers());
    }

    /** The seat of a key. Any thread. */
    public static int seatOf(String key) {
        return Math.floorMod(Hashing.xxh3_64().hashCharsToLong(key), SEATS);
    }

    /** Whether this node may decide on keys now. */
    boolean mayServe() {
        return true;
    }

    /** What this node, as a client or a former owner, has of a seat for the owner with that fence. */
    abstract Report report(int seat, Fence owner, long floor);

    /** Takes a report for a seat of this node, which may be open already. */
    abstract void onReport(NodeId from, Report report);

    /** A seat of this node has all its reports. Its tokens must exceed that one. */
    void onRecovered(int seat, long firstToken) {}

    /** This node no longer serves a seat. */
    void onResigned(int seat) {}

    /** The owner of a seat takes commands. */
    void onOpened(int seat) {}

    /** A peer counts no longer, as a client and as an owner. */
    abstract void onDropped(NodeId node, KeyedPeers.End end);

    /** Another node has gone on without this one, or may do so. */
    void onDroppedByPeer() {}

    /** Handles a message of the feature itself. */
    abstract void handle(NodeId from, KeyedMessage message);

    /** Does what is due, and returns when to call it again; {@link Long#MAX_VALUE} for never. */
    abstract long advance();

    /** Whether this node has state that it must hand over before it stops. */
    boolean hasState() {
        return false;
    }

    /** An input begins at that time. */
    public final void begin(long when) {
        now = when;
    }

    /** Takes the participants of the feature's group, and whether this node has left the cluster. */
    public final void onParticipants(Set<NodeId> participants, boolean hasLeft) {
        peers.update(participants, hasLeft, now);
    }

    /** Takes the former participants that have left the cluster. */
    public final void onDeparted(List<NodeId> nodes) {
        departed = nodes;
    }

    /**
     * Takes the state of this node.
     *
     * @param isBlocked whether another side of a network partition may do the work of this one
     * @param isResponsive false during and after a pause in which others may have taken over
     */
    public void onHealth(boolean isBlocked, boolean isResponsive) {}

    /** The claims have given this node a seat. */
    public final void onGranted(int seat, Fence fence) {
        resign(seat);
        if (!mayServe() || isStopped) {
            ports.decline(seat, fence);
            return;
        }
        if (Arrays.stream(sessions).allMatch(Objects::isNull)) {
            // No peer may know the nodes that have used the feature before this one.
            departed.forEach(node -> peers.onMentioned(node, now));
        }
        Owned own = new Owned(fence);
        owned.put(seat, own);
        query(self, seat, own);
        peers.names().forEach(peer -> query(peer, seat, own));
    }

    private void query(NodeId node, int seat, Owned own) {
        if (!own.isOpen) {
            own.awaited.add(node);
        }
        send(node, new Signal(Kind.QUERY, seat, own.fence.term(), 0));
    }

    /** The claims have taken a seat. Unless that may be a failover, it is served until its successor asks. */
    public void onLost(int seat, Fence fence, LossReason reason) {}

    /** Stops serving a seat if this node has it under that fence. */
    final void resign(int seat, Fence fence) {
        if (fence.equals(ownFence(seat))) {
            resign(seat);
        }
    }

    final void resignAll() {
        List.copyOf(owned.keySet()).forEach(this::resign);
    }

    private void resign(int seat) {
        Owned own = owned.remove(seat);
        if (own != null) {
            countOpenSeats();
            ports.decline(seat, own.fence);
            onResigned(seat);
        }
    }

    private void countOpenSeats() {
        openSeats = (int) owned.values().stream().filter(own -> own.isOpen).count();
    }

    /** How many seats this node serves. Any thread. */
    public final int openSeats() {
        return openSeats;
    }

    /** The fence under which this node has a seat; null if it has none. */
    final @Nullable Fence ownFence(int seat) {
        Owned own = owned.get(seat);
        return own == null ? null : own.fence;
    }

    /** Whether this node is the owner to which a client has addressed a message, and has all reports. */
    final boolean serves(KeyedMessage message) {
        Owned own = owned.get(message.seat());
        return own != null && own.isOpen && own.fence.term() == message.term();
    }

    /** Null if no owner has asked this node yet. */
    final @Nullable Session session(int seat) {
        return sessions[seat];
    }

    /** Whether a message is from the owner that this node has answered last. */
    final boolean isFromOwner(NodeId from, KeyedMessage message) {
        Session session = sessions[message.seat()];
        return session != null
                && session.fence.term() == message.term()
                && session.fence.holder().equals(from);
    }

    /** The owner that calls for a seat wait for, as part of a sentence. */
    final String describeOwner(int seat) {
        Session session = sessions[seat];
        return session == null
                ? "no node owns the key yet"
                : "its owner " + session.fence.holder() + " has not answered";
    }

    final void raiseFloor(int seat, long token) {
        floors[seat] = Math.max(floors[seat], token);
    }

    final long nextId() {
        return ++lastId;
    }

    final void send(NodeId to, KeyedMessage message) {
        if (to.equals(self)) {
            toSelf.add(message);
        } else if (!isStopped) {
            peers.send(to, message);
        }
    }

    /**
     * A payload of another node has arrived.
     *
     * @throws MalformedInputException if it cannot be read; nothing has changed
     */
    public final void onReceived(NodeId from, ByteBuffer payload) {
        Envelope envelope = KeyedCodec.decode(payload);
        if (isStopped || !peers.onReceived(from, envelope, now)) {
            return;
        }
        if (envelope.droppedRun() == run) {
            onDroppedByPeer();
            send(from, Signal.of(Kind.PONG));
        }
        if (owned.size() > openSeats) {
            envelope.peers().forEach(peer -> peers.onMentioned(peer, now));
        }
        envelope.messages().forEach(message -> dispatch(from, message, envelope.wallMillis()));
    }

    private void dispatch(NodeId from, KeyedMessage message, long sentAt) {
        if (message instanceof Report report) {
            onReported(from, report);
        } else if (!(message instanceof Signal signal)) {
            handle(from, message);
        } else if (!peers.onSignal(from, signal)) {
            switch (signal.kind()) {
                case QUERY -> onQuery(from, signal, sentAt);
                case REFUSED -> onRefused(signal);
                case OPENED -> onOpened(from, signal);
                default -> handle(from, signal);
            }
        }
    }

    private void onQuery(NodeId from, Signal query, long sentAt) {
        if (query.term() == 0 || ports.isAhead(query.term())) {
            return;
        }
        int seat = query.seat();
        Fence fence = new Fence(query.term(), from);
        Session last = sessions[seat];
        if (last != null && last.fence.compareTo(fence) > 0 && !ports.isAhead(last.fence.term())) {
            send(from, new Signal(Kind.REFUSED, seat, query.term(), last.fence.term()));
            return;
        }
        if (!from.equals(self)) {
            resign(seat);
        }
        Session session = last != null && last.fence.equals(fence) ? last : new Session(fence);
        long wall = ports.wallMillis();
        if (last != null && !last.equals(session) && last.aheadMillis > 0) {
            raiseFloor(seat, HybridClock.timestamp(wall + last.aheadMillis));
        }
        session.aheadMillis = ports.isAhead(HybridClock.timestamp(sentAt)) ? 0 : sentAt - wall;
        sessions[seat] = session;
        send(from, report(seat, fence, floors[seat]));
        raiseFloor(seat, query.term());
    }

    private void onRefused(Signal refusal) {
        Fence fence = ownFence(refusal.seat());
        if (fence != null && fence.term() == refusal.term()) {
            ports.refused(refusal.seat(), fence, new Fence(refusal.value() + 1, self));
            resign(refusal.seat());
        }
    }

    private void onReported(NodeId from, Report report) {
        int seat = report.seat();
        Owned own = owned.get(seat);
        if (own == null || own.fence.term() != report.term()) {
            return;
        }
        onReport(from, report);
        if (report.more()) {
            query(from, seat, own);
        } else if (own.isOpen) {
            send(from, new Signal(Kind.OPENED, seat, report.term(), own.firstToken));
        } else {
            own.firstToken = Math.max(own.firstToken, report.floor() + TOKEN_GAP);
            own.awaited.remove(from);
            openIfComplete(seat, own);
        }
    }

    private void openIfComplete(int seat, Owned own) {
        if (!own.isOpen && own.awaited.isEmpty()) {
            own.isOpen = true;
            countOpenSeats();
            Signal opened = new Signal(Kind.OPENED, seat, own.fence.term(), own.firstToken);
            send(self, opened);
            peers.names().forEach(peer -> send(peer, opened));
            onRecovered(seat, own.firstToken);
        }
    }

    private void onOpened(NodeId from, Signal opened) {
        if (isFromOwner(from, opened)) {
            raiseFloor(opened.seat(), opened.value());
            Objects.requireNonNull(sessions[opened.seat()]).isOpen = true;
            onOpened(opened.seat());
        }
    }

    /** A payload of {@link KeyedPorts#send} has arrived, or may not have. */
    public final void onSent(NodeId to, boolean hasArrived) {
        peers.onSent(to, hasArrived, now);
    }

    /** Ends an input. Returns when the next one is due even if nothing happens; {@link Long#MAX_VALUE} for never. */
    public final long end() {
        long next = isStopped ? Long.MAX_VALUE : peers.advance(now);
        if (peers.hasLeft() && !isStopped) {
            adoptOrphans();
        }
        long due = advance();
        while (!toSelf.isEmpty()) {
            dispatch(self, toSelf.remove(), 0);
            due = advance();
        }
        return Math.min(next, due);
    }

    /** If all nodes have left, nobody claims the seats of one that has stopped. The first by name takes them. */
    private void adoptOrphans() {
        if (!mayServe() || !peers.haveAllLeft() || peers.names().stream().anyMatch(peer -> peer.compareTo(self) < 0)) {
            return;
        }
        for (int seat = 0; seat < SEATS; seat++) {
            Session last = sessions[seat];
            if (last != null && !owned.containsKey(seat) && !peers.names().contains(last.fence.holder())) {
                onGranted(seat, new Fence(last.fence.term() + 1, self));
            }
        }
    }

    /** Whether {@link #flush} has something to send. */
    public final boolean needsFlush() {
        return peers.needsFlush();
    }

    /** Sends the messages of the inputs since the last call. */
    public final void flush() {
        peers.flush();
    }

    /** Whether a member that stays may yet ask for state that only this node has. */
    public final boolean awaitsSuccessor() {
        return hasState() && !peers.haveAllLeft();
    }

    /** The node stops. Its peers need not wait for it any more. */
    public final void stop() {
        if (!isStopped) {
            resignAll();
            onDroppedByPeer();
            peers.sayGoodbye();
            isStopped = true;
        }
    }

    /** Whether it has stopped, and its peers know that or cannot be reached. */
    public final boolean hasEnded() {
        return isStopped && !peers.isSending();
    }

    private final class OfPeers implements KeyedPeers.Listener {

        @Override
        public void onUnknownState(NodeId node) {
            owned.forEach((seat, own) -> query(node, seat, own));
        }

        @Override
        public void onDropped(NodeId node, KeyedPeers.End end) {
            boolean wasOwner = false;
            for (Session session : sessions) {
                if (session != null && session.fence.holder().equals(node)) {
                    session.isOpen = false;
                    wasOwner = true;
                }
            }
            if (wasOwner && end == KeyedPeers.End.SILENT && peers.hasLeft()) {
                onDroppedByPeer();
            }
            KeyedMachine.this.onDropped(node, end);
            owned.forEach((seat, own) -> {
                own.awaited.remove(node);
                openIfComplete(seat, own);
            });
        }
    }
}
