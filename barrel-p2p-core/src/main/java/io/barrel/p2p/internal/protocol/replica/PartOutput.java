package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.protocol.ProtocolOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.wire.NodeId;

/** An action that a {@link ReplicatedState} asks for. */
public sealed interface PartOutput extends ProtocolOutput
        permits ReplicaOutput.Broadcast,
                ReplicaOutput.Keep,
                SyncOutput,
                PartOutput.Answered,
                PartOutput.Emit,
                PartOutput.Notify,
                PartOutput.Order,
                PartOutput.Wake,
                PartOutput.KnownLater,
                PartOutput.Refused {

    /** The result of a command. */
    record Answered(StateCommand command, CommandResult answer) implements PartOutput {}

    /** Publish an event to the application. The state it describes has changed already. */
    record Emit(NodeEvent event) implements PartOutput {}

    /** Notify the other replicated states of this node, and the clients. They get the notice after this call. */
    record Notify(StateNotice notice) implements PartOutput {}

    /** Give a command to another replicated state of this node. Its result is ignored. */
    record Order(StateCommand command) implements PartOutput {}

    /** Give this state {@link StateInput.WakeUp} after a delay. There is one such timer: this replaces it. */
    record Wake(long delayMillis) implements PartOutput {}

    /**
     * Another node knows a later incarnation of this node than this node itself has. This node must continue with an
     * even later one.
     */
    record KnownLater(long incarnation) implements PartOutput {}

    /**
     * Something that another node sent was refused.
     *
     * @param what what was refused, for the log
     */
    record Refused(NodeId from, String what, Refusal refusal) implements PartOutput {}
}
