package io.barrel.p2p.node;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.gossip.GossipCodec;
import io.barrel.p2p.membership.MembershipCodec;
import io.barrel.p2p.messaging.MessageCodec;
import io.barrel.p2p.relay.RelayCodec;
import io.barrel.p2p.replica.ReplicaCodec;
import io.barrel.p2p.wire.Frame;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.Protocols;
import java.util.Optional;

/** Encodes messages of a node as frames of a link, and decodes them. Stateless; any thread. */
public final class NodeFrames {

    private NodeFrames() {}

    /** Encodes a message. */
    public static Frame encode(NodeMessage message) {
        if (message instanceof NodeMessage.OfExchange exchange) {
            return new Frame(
                    Protocols.MESSAGE,
                    MessageCodec.header(exchange.frame()),
                    exchange.frame().payload(),
                    exchange.frame().pooled());
        }
        if (message instanceof NodeMessage.OfMembership membership) {
            return new Frame(Protocols.MEMBERSHIP, MembershipCodec.encode(membership.message()));
        }
        if (message instanceof NodeMessage.OfGossip gossip) {
            return new Frame(Protocols.GOSSIP, GossipCodec.encode(gossip.frame()));
        }
        if (message instanceof NodeMessage.OfReplica replica) {
            return new Frame(Protocols.REPLICA, ReplicaCodec.encode(replica.frame()));
        }
        if (message instanceof NodeMessage.OfRelay relay) {
            return new Frame(Protocols.RELAY, RelayCodec.encode(relay.message()));
        }
        throw new UnhandledCaseException(message);
    }

    /**
     * Decodes the message of a frame.
     *
     * @return empty for a protocol or kind this version does not know
     * @throws MalformedInputException if the payload is not a message of its protocol
     */
    public static Optional<NodeMessage> decode(Frame frame) {
        return switch (frame.protocol()) {
            case Protocols.MEMBERSHIP -> MembershipCodec.decode(frame.payload()).map(NodeMessage.OfMembership::new);
            case Protocols.GOSSIP -> GossipCodec.decode(frame.payload()).map(NodeMessage.OfGossip::new);
            case Protocols.REPLICA -> ReplicaCodec.decode(frame.payload()).map(NodeMessage.OfReplica::new);
            case Protocols.MESSAGE -> MessageCodec.decode(frame.payload()).map(NodeMessage.OfExchange::new);
            case Protocols.RELAY -> RelayCodec.decode(frame.payload()).map(NodeMessage.OfRelay::new);
            default -> Optional.empty();
        };
    }
}
