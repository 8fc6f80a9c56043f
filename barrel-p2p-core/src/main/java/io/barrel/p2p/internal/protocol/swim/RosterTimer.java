package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.wire.NodeId;

/** A timer of the roster machine, as a value. */
public sealed interface RosterTimer extends ProtocolTimer {

    /** A timer of the replica below. */
    record OfReplica(ReplicaTimer timer) implements RosterTimer {}

    /** Time to probe a random member. */
    record Probe() implements RosterTimer {}

    /** Time for the next wave of probes after a mass failure. */
    record ProbeWave() implements RosterTimer {}

    /** A suspicion has timed out. */
    record Suspicion(NodeId node) implements RosterTimer {}

    /** Time to vouch for a suspect, unless it has refuted the suspicion itself. */
    record Vouch(NodeId node, NodeId accuser) implements RosterTimer {}
}
