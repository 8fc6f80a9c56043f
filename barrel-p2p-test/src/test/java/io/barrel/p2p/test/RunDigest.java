package io.barrel.p2p.test;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.ProtocolInput;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.relay.RelayMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.List;

/**
 * A number computed from all inputs of all nodes in their order. Two runs that differ anywhere have different digests.
 */
final class RunDigest {

    private long value = 0xcbf29ce484222325L;

    long value() {
        return value;
    }

    void add(long now, int node, ProtocolInput input) {
        if (input instanceof NodeInput.OfMembership membershipInput) {
            add(now, node, membershipInput.input());
            return;
        }
        if (input instanceof NodeInput.Received received
                && received.message() instanceof MembershipMessage membershipMessage) {
            add(now, node, new MembershipInput.Received(received.from(), membershipMessage));
            return;
        }
        mix(now);
        mix(node);
        if (input instanceof NodeInput.Received received) {
            mix(received.from().node());
            mix(received.message());
        } else if (input instanceof NodeInput.TimerFired fired) {
            mix(fired.timer().hashCode());
        } else {
            mix(input.getClass().getSimpleName().hashCode());
        }
    }

    private void mix(ProtocolMessage message) {
        if (message instanceof GossipFrame gossip) {
            mix(gossip.edge());
            GossipMessage gossipMessage = gossip.message();
            mix(
                    gossipMessage instanceof GossipMessage.Push push
                            ? push.id().hashCode()
                            : gossipMessage.getClass().getSimpleName().hashCode());
        } else if (message instanceof ReplicaFrame replica) {
            mix(replica.message().getClass().getSimpleName().hashCode());
        } else if (message instanceof MembershipMessage
                || message instanceof MessageFrame
                || message instanceof RelayMessage) {
            // The sender is enough.
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    void add(long now, int node, MembershipInput input) {
        mix(now);
        mix(node);
        if (input instanceof MembershipInput.Received received) {
            mix(received.from().node());
            add(received.message());
        } else if (input instanceof MembershipInput.LinkUp up) {
            mix(21);
            mix(up.peer().node());
        } else if (input instanceof MembershipInput.LinkLost lost) {
            mix(22);
            mix(lost.peer());
            mix(lost.loss().name().hashCode());
        } else if (input instanceof MembershipInput.ConnectFailed failed) {
            mix(23);
            mix(failed.peer());
        } else if (input instanceof MembershipInput.ContactReached reached) {
            mix(24);
            mix(reached.contact().node());
        } else if (input instanceof MembershipInput.TimerFired fired) {
            mix(25);
            mix(fired.timer().hashCode());
        } else {
            mix(input.getClass().getSimpleName().hashCode());
        }
    }

    private void add(MembershipMessage message) {
        if (message instanceof MembershipMessage.Join join) {
            mix(1);
            mix(join.edge());
        } else if (message instanceof MembershipMessage.ForwardJoin walk) {
            mix(2);
            mix(walk.edge());
            mix(walk.ttl());
            mix(walk.joiner().node());
        } else if (message instanceof MembershipMessage.Neighbor proposal) {
            mix(priority(proposal.priority()));
            mix(proposal.edge());
        } else if (message instanceof MembershipMessage.NeighborReply reply) {
            mix(reply.accepted() ? 5 : 6);
            mix(reply.edge());
        } else if (message instanceof MembershipMessage.Disconnect disconnect) {
            mix(7);
            mix(disconnect.edge());
            mix(disconnect.reason().name().hashCode());
        } else if (message instanceof MembershipMessage.Shuffle shuffle) {
            mix(8);
            mix(shuffle.edge());
            mix(shuffle.shuffleId());
            mix(shuffle.path().size());
            mix(shuffle.sample());
        } else if (message instanceof MembershipMessage.ShuffleReply reply) {
            mix(9);
            mix(reply.shuffleId());
            mix(reply.path().size());
            mix(reply.sample());
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    private static int priority(MembershipMessage.Neighbor.Priority priority) {
        return switch (priority) {
            case HIGH -> 3;
            case LOW -> 4;
            case NEARER -> 10;
        };
    }

    private void mix(List<Peer> peers) {
        for (Peer peer : peers) {
            mix(peer.node());
        }
    }

    private void mix(NodeId node) {
        mix(node.value().hashCode());
    }

    private void mix(long number) {
        value = (value ^ number) * 0x9e3779b97f4a7c15L;
        value ^= value >>> 29;
    }
}
