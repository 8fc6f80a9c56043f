package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** The messages between two neighbours (Leitao, Pereira, Rodrigues, "Epidemic Broadcast Trees", SRDS 2007). */
public sealed interface GossipMessage {

    /** Max broadcasts that one message names. */
    int MAX_IDS = 256;

    /** A broadcast in full (GOSSIP in the paper). {@code mesh} is 0, or a digest: see {@link FullMesh}. */
    record Push(
            MessageId id,
            String topic,
            NodeId origin,
            int round,
            ByteBuffer payload,
            Map<String, String> context,
            long mesh)
            implements GossipMessage {

        /** The digest of no mesh. A copy with it is forwarded over the tree, and prunes no edge as a duplicate. */
        static final long KEEP_TREE = 1;

        /** Copies the context. */
        public Push {
            context = Map.copyOf(context);
        }

        /** A copy that has made that many hops. */
        Push after(int hops) {
            return new Push(id, topic, origin, hops, payload, context, mesh);
        }

        /** A copy that its origin sends to all nodes with that digest. */
        Push inMesh(long digest) {
            return new Push(id, topic, origin, round, payload, context, digest);
        }

        boolean isOfMesh() {
            return mesh != 0 && mesh != KEEP_TREE;
        }

        /** A copy that prunes no edge. */
        Push keepingTree() {
            return mesh == 0 ? new Push(id, topic, origin, round, payload, context, KEEP_TREE) : this;
        }
    }

    /** Broadcasts the sender has, at most {@link #MAX_IDS}. */
    record IHave(List<Announcement> announcements) implements GossipMessage {

        /** Copies the list. */
        public IHave {
            announcements = List.copyOf(announcements);
        }
    }

    /** Makes the edge eager and asks for these broadcasts, at most {@link #MAX_IDS}; none to change the edge only. */
    record Graft(List<MessageId> ids) implements GossipMessage {

        /** Copies the list. */
        public Graft {
            ids = List.copyOf(ids);
        }
    }

    /** Makes the edge lazy. */
    record Prune() implements GossipMessage {}

    /** A broadcast that the sender has, and the number of hops in which it got there. */
    record Announcement(MessageId id, int round) {}
}
