package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.hyparview.MembershipCodec;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage;
import io.barrel.p2p.internal.protocol.plumtree.GossipCodec;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.relay.RelayCodec;
import io.barrel.p2p.internal.protocol.relay.RelayMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaCodec;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.rpc.MessageCodec;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.wire.MalformedInputException;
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
