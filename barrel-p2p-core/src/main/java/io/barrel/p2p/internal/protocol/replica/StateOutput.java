package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.event.NodeEvent;

/** An action that a {@link ReplicatedState} asks for. */
public sealed interface StateOutput
        permits ReplicaOutput.Broadcast,
                ReplicaOutput.Keep,
                SyncOutput,
                StateOutput.CommandCompleted,
                StateOutput.Emit,
                StateOutput.Notify,
                StateOutput.SubmitCommand,
                StateOutput.ScheduleWakeUp,
                StateOutput.LaterIncarnationSeen,
                RefusedUpdate {

    /** The result of a command. */
    record CommandCompleted(StateCommand command, CommandResult result) implements StateOutput {}

    /** Publish an event to the application. The state it describes has changed already. */
    record Emit(NodeEvent event) implements StateOutput {}

    /** Notify the other replicated states of this node, and the clients. They get the notice after this call. */
    record Notify(StateNotice notice) implements StateOutput {}

    /** Give a command to another replicated state of this node. Its result is ignored. */
    record SubmitCommand(StateCommand command) implements StateOutput {}

    /** Give this state {@link StateInput.WakeUp} after a delay. There is one such timer: this replaces it. */
    record ScheduleWakeUp(long delayMillis) implements StateOutput {}

    /**
     * Another node knows a later incarnation of this node than this node itself has. This node must continue with an
     * even later one.
     */
    record LaterIncarnationSeen(long incarnation) implements StateOutput {}
}
