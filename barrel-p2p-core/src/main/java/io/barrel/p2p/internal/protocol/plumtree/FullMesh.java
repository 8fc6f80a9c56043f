package io.barrel.p2p.internal.protocol.plumtree;

import com.dynatrace.hash4j.hashing.Hashing;
import io.barrel.p2p.internal.protocol.ClusterSize;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import io.barrel.p2p.wire.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Recognizes a cluster in which an origin has a link to all members: they are its neighbours, or in a small cluster it
 * has {@link MeshChannels} to the others. It then sends a broadcast to each itself, in one hop, with a digest of their
 * names. A node that knows the same members need not relay it.
 *
 * <p>Receivers that are all neighbours form a ring in the order of their names. If only some have a broadcast, the
 * successor of one of them lacks it, so an announcement to each successor finds the gap.
 */
final class FullMesh {

    /** Above this payload, the origin's further copies take longer than the hops of the tree, at 1 Gbit/s and 1 ms. */
    static final int MAX_CHANNEL_PAYLOAD = 16 << 10;
    /** A topic with more than this in {@link RecentRoutes} takes the tree, whose nodes share the work. */
    static final int MAX_CHANNEL_BYTES = 256 << 10;

    private final NodeId self;
    private final Set<NodeId> members;
    private final Set<NodeId> neighbours;
    private final MeshChannels channels;

    private long digest;
    private boolean complete;

    /** The neighbours in the order of the ring, from this node on. */
    private List<NodeId> ring = List.of();

    /** The sets are live views, whose changes are reported to {@link #invalidate}. */
    FullMesh(NodeId self, Set<NodeId> members, Set<NodeId> neighbours, MeshChannels channels) {
        this.self = self;
        this.members = members;
        this.neighbours = neighbours;
        this.channels = channels;
    }

    void invalidate() {
        digest = 0;
        channels.onMembersChanged();
    }

    /** Whether the other members are exactly the neighbours, and at least two. */
    boolean isComplete() {
        return members.size() == neighbours.size() && digest() != 0 && complete;
    }

    /** Whether the cluster is small, and some members are not neighbours. */
    boolean needsChannels() {
        return members.size() > 1 && members.size() < ClusterSize.SMALL && !neighbours.containsAll(members);
    }

    /**
     * The digest for a broadcast of this node; 0 if it takes the tree.
     *
     * @param mayUseChannels whether its topic is one that opens channels
     * @param recentBytes of its topic, as in {@link RecentRoutes}
     */
    long digestToPublish(boolean mayUseChannels, int payloadBytes, long recentBytes, long now) {
        boolean small = payloadBytes <= MAX_CHANNEL_PAYLOAD && recentBytes <= MAX_CHANNEL_BYTES;
        return isComplete() || (mayUseChannels && small && needsChannels() && channels.tryUse(now)) ? digest() : 0;
    }

    /**
     * Whether the origin of a broadcast with that digest has sent it to all nodes that this one knows. Only the
     * broadcast of a mesh needs this node's digest, which visits all members after each change.
     */
    boolean isCoveredBy(long other) {
        return other != 0 && other != Push.KEEP_TREE && other == digest();
    }

    /** Whether a neighbour follows this node among the receivers of a broadcast that {@link #isCoveredBy covers} it. */
    boolean isSuccessor(NodeId neighbour, NodeId origin) {
        return ring.indexOf(neighbour) == (ring.get(0).equals(origin) ? 1 : 0);
    }

    private long digest() {
        if (digest == 0) {
            Set<NodeId> known = new HashSet<>(members);
            known.addAll(neighbours);
            known.add(self);
            for (NodeId node : known) {
                digest += Hashing.xxh3_64().hashBytesToLong(node.value().getBytes(StandardCharsets.US_ASCII));
            }
            complete = members.size() > 1 && members.equals(neighbours);
            ring = neighbours.stream()
                    .sorted(Comparator.comparing((NodeId node) -> node.compareTo(self) < 0)
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
        }
        return digest;
    }
}
