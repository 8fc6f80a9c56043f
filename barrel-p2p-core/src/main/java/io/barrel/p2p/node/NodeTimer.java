package io.barrel.p2p.node;

import io.barrel.p2p.machine.ProtocolTimer;
import io.barrel.p2p.replica.ReplicaTimer;

/** The timers of a node, beside those of its machines that it passes on unchanged. */
public sealed interface NodeTimer extends ProtocolTimer {

    /** A timer of a replicated state, with the name of the state. */
    record OfPart(String part, ReplicaTimer timer) implements NodeTimer {}

    /** A timer that a replicated state has asked for, with the name of the state. */
    record WakePart(String part) implements NodeTimer {}

    /** Time to check which members have learned that this node leaves. */
    record Farewell() implements NodeTimer {}

    /** Time to check whether the hand-over makes progress. */
    record HandOver() implements NodeTimer {}
}
