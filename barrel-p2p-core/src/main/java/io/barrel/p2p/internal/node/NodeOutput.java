package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values that {@link NodeEffects} take. */
public interface NodeOutput {

    /**
     * Write an entry of a replicated state to disk, or delete it there.
     *
     * @param entry the entry now; null if it is to be deleted
     * @param isNew whether the disk has no entry with that key
     * @param deferrable whether it is only cleanup, so that later changes may be written first, and it may be lost
     */
    record Persist(
            String stateName, ByteString key, @Nullable ReplicaEntry entry, boolean isNew, boolean deferrable) {

        /** A change that is written in its order. */
        public Persist(String stateName, ByteString key, @Nullable ReplicaEntry entry, boolean isNew) {
            this(stateName, key, entry, isNew, false);
        }

        /** A change of an entry that may be on disk. */
        public Persist(String stateName, ByteString key, @Nullable ReplicaEntry entry) {
            this(stateName, key, entry, false);
        }
    }

    /**
     * The hand-over has ended.
     *
     * @param recipient the member that has the entries; null unless the outcome is {@code TAKEN}
     * @param lacking how many entries of each map and topic the last member that stays has refused
     */
    record HandedOver(Outcome outcome, @Nullable NodeId recipient, Map<String, Integer> lacking) {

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

    /**
     * Something that another node sent was refused and has no effect.
     *
     * @param from the node that sent it, as far as is known
     * @param kind it was, for the log
     * @param refusal why
     */
    record Refused(NodeId from, String kind, ReplicaPolicy.Refusal refusal) {}
}
