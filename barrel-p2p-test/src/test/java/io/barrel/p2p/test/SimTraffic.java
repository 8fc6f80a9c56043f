package io.barrel.p2p.test;

import io.barrel.p2p.internal.node.NodeFrames;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.relay.RelayMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.test.SimProtocols.Kind;
import java.util.EnumMap;
import java.util.Map;

/** Counts messages of simulated nodes by kind, and their bytes on request, because encoding each one takes time. */
final class SimTraffic {

    private final Map<Kind, long[]> counts = new EnumMap<>(Kind.class);
    private boolean countsBytes;

    /** Starts again from 0, with bytes or without. */
    void reset(boolean withBytes) {
        counts.clear();
        countsBytes = withBytes;
    }

    void sent(ProtocolMessage message) {
        long[] count = counts.computeIfAbsent(kind(message), kind -> new long[2]);
        count[0]++;
        if (countsBytes) {
            count[1] += NodeFrames.encode(message).size();
        }
    }

    long messages(Kind kind) {
        return counts.getOrDefault(kind, new long[2])[0];
    }

    long bytes(Kind kind) {
        return counts.getOrDefault(kind, new long[2])[1];
    }

    private static Kind kind(ProtocolMessage message) {
        if (message instanceof MembershipMessage) {
            return Kind.MEMBERSHIP;
        }
        if (message instanceof ReplicaFrame) {
            return Kind.REPLICA;
        }
        if (message instanceof MessageFrame) {
            return Kind.MESSAGE;
        }
        if (message instanceof RelayMessage) {
            return Kind.RELAY;
        }
        GossipMessage gossip = ((GossipFrame) message).message();
        if (gossip instanceof GossipMessage.Push) {
            return Kind.PUSH;
        }
        if (gossip instanceof GossipMessage.IHave) {
            return Kind.IHAVE;
        }
        return gossip instanceof GossipMessage.Graft ? Kind.GRAFT : Kind.PRUNE;
    }
}
