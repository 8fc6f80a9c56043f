package io.barrel.p2p.node;

import io.barrel.p2p.clock.ClockNews;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.MessageId;
import io.barrel.p2p.messaging.ExchangeOutput;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaPolicy;
import io.barrel.p2p.replica.SyncOutput;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.Route;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An action that a node asks for. */
public sealed interface NodeOutput {

    /** Send a message over the link to a peer; dropped if there is none. */
    record Send(NodeId to, NodeMessage message) implements NodeOutput {}

    /** Send a message on a data lane of the link to a peer. */
    record SendOn(NodeId to, int lane, NodeMessage message) implements NodeOutput {}

    /**
     * Link to a peer; answered by {@link NodeInput.Linked}, also if there is a link already, or by
     * {@link NodeInput.ConnectFailed}.
     */
    record Connect(Peer peer) implements NodeOutput {}

    /**
     * Link to a peer over other nodes.
     *
     * @param failure why it cannot be dialled, if that was found out just now; otherwise null
     */
    record ConnectOver(Peer peer, Route route, @Nullable String failure) implements NodeOutput {}

    /** Dial a node directly that is linked over others. */
    record Renew(NodeId node) implements NodeOutput {}

    /** End the link that uses this route, if it still exists. */
    record Abandon(Route route) implements NodeOutput {}

    /**
     * A packet of a link over other nodes arrived.
     *
     * @param back the route from this node to the other end
     * @param packet used during the call only
     */
    record Arrived(Route back, ByteBuffer packet) implements NodeOutput {}

    /** What messages ask of the application: to handle one, or to complete a call. */
    record OfExchange(ExchangeOutput output) implements NodeOutput {}

    /** A node violates the protocol: its link must end. */
    record Violated(NodeId peer, String detail) implements NodeOutput {}

    /** Something was dropped because too much of it is under way: must be counted. */
    record Dropped(What what) implements NodeOutput {

        /** What was dropped. */
        public enum What {
            /** The request of another node for a route. */
            ROUTE_REQUEST,
            /** A packet on its way over this node. */
            PACKET,
            /** A message without a reply, to a node that is linked over others. */
            CAST
        }
    }

    /** See {@link io.barrel.p2p.membership.MembershipOutput.SeekContact}. */
    record SeekContact() implements NodeOutput {}

    /** See {@link io.barrel.p2p.membership.MembershipOutput.SeekStranger}. */
    record SeekStranger() implements NodeOutput {}

    /**
     * Link to a member to find out whether it is alive. Ends in {@link NodeInput.ProbeEnded}, never before this call
     * returns.
     *
     * @param peer the member
     * @param lasting whether to keep the link until it is idle; otherwise it ends at once unless something else needs
     *     it
     */
    record Probe(Peer peer, boolean lasting) implements NodeOutput {}

    /**
     * This node has left, and enough members know it or it has waited long enough: its process may end. Repeated if it
     * is told to leave again.
     */
    record Parted() implements NodeOutput {}

    /** Fire a timer after a delay, replacing the same timer if it is set. */
    record Schedule(NodeTimer timer, long delayMillis) implements NodeOutput {}

    /** Cancel a timer. */
    record Cancel(NodeTimer timer) implements NodeOutput {}

    /** The result of a {@link NodeInput.Told}. */
    record Answered(Command command, Answer answer) implements NodeOutput {}

    /**
     * Write an entry of a replicated part to disk, or delete it there.
     *
     * @param entry the entry now; null if it is to be deleted
     * @param isNew whether the disk has no entry with that key
     * @param deferrable whether it only tidies up, so that later changes may be written first, and it may be lost
     */
    record Keep(String part, ByteString key, @Nullable ReplicaEntry entry, boolean isNew, boolean deferrable)
            implements NodeOutput {

        /** A change that is written in its order. */
        public Keep(String part, ByteString key, @Nullable ReplicaEntry entry, boolean isNew) {
            this(part, key, entry, isNew, false);
        }

        /** A change of an entry that may be on disk. */
        public Keep(String part, ByteString key, @Nullable ReplicaEntry entry) {
            this(part, key, entry, false);
        }
    }

    /** See {@link SyncOutput.TryContacts}. */
    record TryContacts() implements NodeOutput {}

    /** Link to any contact but these, without joining through it. Answered by {@link NodeInput.ContactFound}. */
    record FindContact(List<Peer> except) implements NodeOutput {}

    /** A durable part asks something of the disk, or has something to report. */
    record OfSync(String part, SyncOutput output) implements NodeOutput {}

    /**
     * The hand-over has ended.
     *
     * @param taker the member that has the entries; null unless the outcome is {@code TAKEN}
     */
    record HandedOver(Outcome outcome, @Nullable NodeId taker) implements NodeOutput {

        /** How a hand-over ended. */
        public enum Outcome {
            /** This node has no entries. */
            EMPTY,
            /** A member that stays has them. */
            TAKEN,
            /** There was no other member, or all of them stop as well. */
            NOBODY_STAYS,
            /** A member has no room for them, or its disk fails, and no other took them. */
            REFUSED,
            /** There are other members, but none that could take them was reached. */
            UNREACHABLE,
            /** Time ran out. */
            TIMED_OUT
        }
    }

    /** Publish an event. The state it tells of has changed already. */
    record Emit(NodeEvent event) implements NodeOutput {}

    /** Pass a notice of a replicated part to the clients. */
    record Notify(PartNotice notice) implements NodeOutput {}

    /** Deliver a broadcast to the application. */
    record Deliver(MessageId id, Broadcast broadcast) implements NodeOutput {}

    /** This node continues with a later incarnation, which must be written to disk and told to peers. */
    record AdoptIncarnation(long incarnation) implements NodeOutput {}

    /**
     * The clock was ahead and is right now. The machines have written again what this node published since then; what
     * it keeps or publishes elsewhere must be written again, too.
     *
     * @param incarnation the new one, which may be lower than the former; it must be written to disk and told to peers
     *     over new links
     * @param aheadMillis by how much the clock was ahead
     */
    record SetBack(long incarnation, long aheadMillis) implements NodeOutput {}

    /** Clocks differ, or agree again: must be logged. */
    record OfClocks(ClockNews news) implements NodeOutput {}

    /**
     * A node is revoked from now on, and the book of revocations contains it: write the book to disk, and end every
     * link to a barred node.
     *
     * @param node the revoked node; if it is this one, it keeps running
     */
    record Revoked(NodeId node) implements NodeOutput {}

    /**
     * Something that another node sent was refused and has no effect.
     *
     * @param from the node that sent it, as far as is known
     * @param what it was, for the log
     * @param refusal why
     */
    record Refused(NodeId from, String what, ReplicaPolicy.Refusal refusal) implements NodeOutput {}
}
