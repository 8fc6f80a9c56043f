package io.barrel.p2p.internal.node;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.clock.ClockSkewReport;
import io.barrel.p2p.internal.protocol.ProtocolOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.protocol.replica.SyncOutput;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a node emits, beside the outputs of its machines that it passes on unchanged. */
public sealed interface NodeOutput extends ProtocolOutput {

    /** A node violates the protocol: its link must end. */
    record Violated(NodeId peer, String detail) implements NodeOutput {}

    /** Something was dropped because too much of it is in flight: must be counted. */
    record Dropped(Kind kind) implements NodeOutput {

        /** What was dropped. */
        public enum Kind {
            /** The request of another node for a route. */
            ROUTE_REQUEST,
            /** A packet relayed by this node. */
            PACKET,
            /** A message without a reply, to a node that is linked over others. */
            CAST
        }
    }

    /**
     * This node has left, and enough members know it or it has waited long enough: its process may end. Repeated if it
     * is requested to leave again.
     */
    record LeaveCompleted() implements NodeOutput {}

    /**
     * Write an entry of a replicated state to disk, or delete it there.
     *
     * @param entry the entry now; null if it is to be deleted
     * @param isNew whether the disk has no entry with that key
     * @param deferrable whether it is only cleanup, so that later changes may be written first, and it may be lost
     */
    record Persist(
            String stateName, ByteString key, @Nullable ReplicaEntry entry, boolean isNew, boolean deferrable)
            implements NodeOutput {

        /** A change that is written in its order. */
        public Persist(String stateName, ByteString key, @Nullable ReplicaEntry entry, boolean isNew) {
            this(stateName, key, entry, isNew, false);
        }

        /** A change of an entry that may be on disk. */
        public Persist(String stateName, ByteString key, @Nullable ReplicaEntry entry) {
            this(stateName, key, entry, false);
        }
    }

    /** Link to any contact but these, without joining through it. Answered by {@link NodeInput.ContactFound}. */
    record FindContact(List<Peer> except) implements NodeOutput {}

    /** A durable state requests a disk operation, or has something to report. */
    record SyncEvent(String stateName, SyncOutput output) implements NodeOutput {}

    /**
     * The hand-over has ended.
     *
     * @param recipient the member that has the entries; null unless the outcome is {@code TAKEN}
     * @param lacking how many entries of each map and topic the last member that stays has refused
     */
    record HandedOver(Outcome outcome, @Nullable NodeId recipient, Map<String, Integer> lacking) implements NodeOutput {

        /** How a hand-over ended. */
        public enum Outcome {
            /** This node has no entries. */
            EMPTY,
            /** A member that stays has them. */
            TAKEN,
            /** There was no other member, or all of them stop as well. */
            NOBODY_STAYS,
            /** A member has no capacity for them, or its disk fails, and no other took them. */
            REFUSED,
            /** A member has only some of them, or may have because this clock is wrong, and no other took them. */
            INCOMPLETE,
            /** There are other members, but none that could take them was reached. */
            UNREACHABLE,
            /** Time ran out. */
            TIMED_OUT
        }
    }

    /** Publish an event. The state it describes has changed already. */
    record Emit(NodeEvent event) implements NodeOutput {}

    /**
     * The clock was ahead and is right now. The machines have written again what this node published since then; what
     * it keeps or publishes elsewhere must be written again, too.
     *
     * @param incarnation the new one, which may be lower than the former; it must be written to disk and sent to peers
     *     over new links
     * @param aheadMillis by how much the clock was ahead
     */
    record ClockSetBack(long incarnation, long aheadMillis) implements NodeOutput {}

    /** Answer with {@link NodeInput.DatabaseClockRead}, if the shared store responds. */
    record ReadDatabaseClock() implements NodeOutput {}

    /** Clocks differ, or agree again: must be logged. */
    record ClockSkewReported(ClockSkewReport report) implements NodeOutput {}

    /**
     * A node is revoked from now on, and the revocation registry contains it: write that to disk, and end every
     * link to a barred node.
     *
     * @param node the revoked node; if it is this one, it keeps running
     */
    record Revoked(NodeId node) implements NodeOutput {}

    /**
     * Something that another node sent was refused and has no effect.
     *
     * @param from the node that sent it, as far as is known
     * @param kind it was, for the log
     * @param refusal why
     */
    record Refused(NodeId from, String kind, ReplicaPolicy.Refusal refusal) implements NodeOutput {}
}
