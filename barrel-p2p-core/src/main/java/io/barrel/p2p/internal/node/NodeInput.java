package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.protocol.ProtocolInput;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.replica.ContactSearchResult;
import io.barrel.p2p.internal.protocol.replica.Lineages;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An event that a node handles. */
public sealed interface NodeInput extends ProtocolInput {

    /** An event of the overlay. {@code Start} and {@code Leave} concern the whole node. */
    record OfMembership(MembershipInput input) implements NodeInput {}

    /**
     * A link to a peer is up, and there was none.
     *
     * @param incarnation of the peer
     * @param over the route over other nodes; null if the link is direct
     */
    record Linked(Peer peer, long incarnation, @Nullable Route over) implements NodeInput {}

    /**
     * The link to a peer was replaced by another: what was in flight on data lanes may be lost.
     *
     * @param incarnation of the peer, which may have a new one by now
     * @param over the route over other nodes; null if the link is direct
     * @param lost whether the former link had ended before it was replaced, so that anything in flight may be lost
     */
    record Relinked(NodeId peer, long incarnation, @Nullable Route over, boolean lost) implements NodeInput {}

    /**
     * The last link to a peer ended.
     *
     * @param restarted whether the reason is that the peer came back with a newer incarnation
     * @param portClosed whether the reason is that the peer's port is closed
     */
    record Unlinked(NodeId peer, MembershipInput.Loss loss, boolean restarted, boolean portClosed)
            implements NodeInput {}

    /**
     * A peer could not be linked.
     *
     * @param refused whether one of the two nodes refused the other
     * @param detail the reason, as human-readable text
     */
    record ConnectFailed(NodeId peer, boolean refused, String detail) implements NodeInput {}

    /**
     * A packet of a link over other nodes must be sent to the first of them.
     *
     * @param packet used during the call only
     */
    record Relay(Route route, ByteBuffer packet) implements NodeInput {}

    /** This node advertises another address from now on. */
    record AddressChanged(PeerAddress address) implements NodeInput {}

    /** A message of a peer to which a link is up. */
    record Received(Peer from, ProtocolMessage message) implements NodeInput {}

    /**
     * The application publishes a broadcast.
     *
     * @param topic a topic of the application
     * @param payload must not be changed after this call
     * @param context what listeners get in addition to the payload
     */
    record Publish(String topic, ByteBuffer payload, Map<String, String> context) implements NodeInput {}

    /** A node that has left the overlay asks this one to forward its broadcast. */
    record Forward(NodeId from, GossipMessage.Push push) implements NodeInput {}

    /**
     * Commands for the replicated states of this node. Each leads to one {@link NodeEffects#onCommandCompleted}, before
     * the call returns unless it {@link StateCommand#mayWait}. What a state writes for several is broadcast together.
     *
     * @param backlog whether further calls wait for the loop
     */
    record Execute(List<StateCommand> commands, boolean backlog) implements NodeInput {

        /** A single command. */
        public Execute(StateCommand command) {
            this(List.of(command), false);
        }
    }

    /** Entries that a state had on disk, all or a portion of them. Comes before {@code Start}. */
    record Restored(String stateName, List<ReplicaEntry> entries) implements NodeInput {}

    /** The entries on disk were lost: every state must write its entries again. */
    record RewriteAll() implements NodeInput {}

    /**
     * All contacts were tried; see {@link SyncInput.ContactsTried}.
     *
     * @param refusals how many of them have refused this node, or were refused by it
     */
    record ContactsTried(ContactSearchResult result, int refusals, SeedResults seeds) implements NodeInput {}

    /**
     * What the registry of the node and its failed handshakes show.
     *
     * @param expectsRenewals whether expired rows may be those of running nodes, which renew them after an outage
     * @param defersWork whether this node must hold back work that the database does not guard, because an older node
     *     that is no member may be doing it
     * @param listsUnreachable whether a node runs with the same tables, and this one cannot reach it
     */
    record RegistryRead(RegistryState state, boolean expectsRenewals, boolean defersWork, boolean listsUnreachable)
            implements NodeInput {

        /** The input of a node without a registry. */
        public static final RegistryRead NOTHING = new RegistryRead(RegistryState.NO_REGISTRY, false, false, false);
    }

    /** The port of the neighbour that this isolated node has lost last is closed now. */
    record LastNeighbourEnded() implements NodeInput {}

    /**
     * DNS has answered which pods are ready.
     *
     * @param areTablesCurrent false if another pod may have been ready since this node last read the database
     */
    record PodsListed(ReadyPods pods, boolean areTablesCurrent) implements NodeInput {}

    /** A node of that name has dialled this one, and the authentication has failed. */
    record DialRefused(NodeId caller) implements NodeInput {}

    /** The application is about to make this node leave for good, and not as a part of its stop. */
    record Departing() implements NodeInput {}

    /**
     * A member knows a later start of this node. This process gives up its seats until {@link Displaced} says that it
     * may go on, and continues with at least that incarnation.
     */
    record StepAside(long incarnation) implements NodeInput {}

    /** After {@link StepAside}: whether the later start stays, so that writes must fail, or this process goes on. */
    record Displaced(boolean displaced) implements NodeInput {}

    /**
     * The data directory or the tables belong to another cookie. For a directory, this precedes {@link Restored}.
     *
     * @param onAccepted run when a peer has shown a copy of one of these lineages; must not block
     */
    record ForeignData(Lineages lineages, Runnable onAccepted) implements NodeInput {}

    /** An input for one durable state. */
    record OfSync(String stateName, SyncInput input) implements NodeInput {}

    /**
     * This node has left and is about to end: it takes no more writes, and hands its durable states over. Leads to one
     * {@link StorageEffects#onHandedOver}.
     */
    record HandOver(long timeoutMillis) implements NodeInput {}

    /** Answers {@link NodeEffects#connectToSeed}: a contact that is linked now, or null if none answered. */
    record ContactFound(@Nullable Peer contact) implements NodeInput {}

    /** An operator lifted the revocations of a node. */
    record RevocationLifted(NodeId node) implements NodeInput {}

    /** A {@link NodeEffects#probe} ended. If it reached the node, {@link Linked} came before. */
    record ProbeEnded(NodeId peer, boolean reached) implements NodeInput {}

    /**
     * A handshake carried the time of another node's clock.
     *
     * @param wallMillis milliseconds since 1970
     * @param authenticated whether the node has proved its identity
     */
    record ClockRead(NodeId node, long wallMillis, boolean authenticated) implements NodeInput {}

    /** This node is about to send its incarnation to another node; it must not be from the future. */
    record CheckClock() implements NodeInput {}

    /** The clock of the database was read, in milliseconds since 1970. */
    record DatabaseClockRead(long wallMillis) implements NodeInput {}

    /** The reason why others refused this node was removed: if it has no neighbour, it searches for a contact now. */
    record SeekContact() implements NodeInput {}

    /** A timer fired. */
    record TimerFired(ProtocolTimer timer) implements NodeInput {

        /** Whether it continues the handling of a peer's message. */
        public boolean isFromPeer() {
            return timer instanceof NodeTimer.OfState ofState && ofState.timer() instanceof ReplicaTimer.Merge;
        }
    }

    /** A link or a dial has reached its timeout, and gets more time because responses are slow. */
    record TimeoutExtended() implements NodeInput {}
}
