package io.barrel.p2p.node;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.gossip.GossipCodec;
import io.barrel.p2p.gossip.GossipFrame;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.membership.MembershipCodec;
import io.barrel.p2p.membership.MembershipMessage;
import io.barrel.p2p.messaging.MessageCodec;
import io.barrel.p2p.messaging.MessageFrame;
import io.barrel.p2p.relay.RelayCodec;
import io.barrel.p2p.relay.RelayMessage;
import io.barrel.p2p.replica.ReplicaCodec;
import io.barrel.p2p.replica.ReplicaFrame;
import io.barrel.p2p.wire.Frame;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.Protocols;
import java.util.Optional;

/** Encodes messages of a node as frames of a link, and decodes them. Stateless; any thread. */
public final class NodeFrames {

    private NodeFrames() {}

    /** Encodes a message. */
    public static Frame encode(ProtocolMessage message) {
        if (message instanceof MessageFrame exchange) {
            return new Frame(Protocols.MESSAGE, MessageCodec.header(exchange), exchange.payload(), exchange.pooled());
        }
        if (message instanceof MembershipMessage membership) {
            return new Frame(Protocols.MEMBERSHIP, MembershipCodec.encode(membership));
        }
        if (message instanceof GossipFrame gossip) {
            return new Frame(Protocols.GOSSIP, GossipCodec.encode(gossip));
        }
        if (message instanceof ReplicaFrame replica) {
            return new Frame(Protocols.REPLICA, ReplicaCodec.encode(replica));
        }
        if (message instanceof RelayMessage relay) {
            return new Frame(Protocols.RELAY, RelayCodec.encode(relay));
        }
        throw new UnhandledCaseException(message);
    }

    /**
     * Decodes the message of a frame.
     *
     * @return empty for a protocol or kind this version does not know
     * @throws MalformedInputException if the payload is not a message of its protocol
     */
    public static Optional<? extends ProtocolMessage> decode(Frame frame) {
        return switch (frame.protocol()) {
            case Protocols.MEMBERSHIP -> MembershipCodec.decode(frame.payload());
            case Protocols.GOSSIP -> GossipCodec.decode(frame.payload());
            case Protocols.REPLICA -> ReplicaCodec.decode(frame.payload());
            case Protocols.MESSAGE -> MessageCodec.decode(frame.payload());
            case Protocols.RELAY -> RelayCodec.decode(frame.payload());
            default -> Optional.empty();
        };
    }
}
