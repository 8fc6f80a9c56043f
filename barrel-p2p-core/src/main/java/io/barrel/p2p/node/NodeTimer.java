package io.barrel.p2p.node;

import io.barrel.p2p.gossip.GossipTimer;
import io.barrel.p2p.membership.MembershipTimer;
import io.barrel.p2p.messaging.ExchangeTimer;
import io.barrel.p2p.relay.RelayTimer;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.roster.RosterTimer;

/** A timer of a node, as a value. */
public sealed interface NodeTimer {

    /** A timer of HyParView. */
    record OfMembership(MembershipTimer timer) implements NodeTimer {}

    /** A timer of Plumtree. */
    record OfGossip(GossipTimer timer) implements NodeTimer {}

    /** A timer of a replicated part, with the name of the part. */
    record OfPart(String part, ReplicaTimer timer) implements NodeTimer {}

    /** A timer that a replicated part has asked for, with the name of the part. */
    record WakePart(String part) implements NodeTimer {}

    /** Time to check which members have learned that this node leaves. */
    record Farewell() implements NodeTimer {}

    /** Time to check whether the hand-over makes progress. */
    record HandOver() implements NodeTimer {}

    /** A timer of messages. */
    record OfExchange(ExchangeTimer timer) implements NodeTimer {}

    /** A timer of relays. */
    record OfRelays(RelayTimer timer) implements NodeTimer {}

    /** A timer of the roster. */
    record OfRoster(RosterTimer timer) implements NodeTimer {}
}
