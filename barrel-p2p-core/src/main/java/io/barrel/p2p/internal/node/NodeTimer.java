package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;

/** The timers of a node, beside those of its machines that it passes on unchanged. */
sealed interface NodeTimer extends ProtocolTimer {

    /** A timer of a replicated state, with the name of the state. */
    record OfState(String stateName, ReplicaTimer timer) implements NodeTimer {}

    /** A timer that a replicated state has asked for, with the name of the state. */
    record WakeState(String stateName) implements NodeTimer {}

    /** Time to check which members have learned that this node leaves. */
    record Leave() implements NodeTimer {}

    /** Time to show that the loop runs, and to check the clock. */
    record Heartbeat() implements NodeTimer {}

    /** Time to check whether the hand-over makes progress. */
    record HandOver() implements NodeTimer {}
}
