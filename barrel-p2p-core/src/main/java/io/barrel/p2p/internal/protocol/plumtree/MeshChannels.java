package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The on-demand channels that complete a {@link FullMesh} with the members that are not neighbours. They have no
 * keep-alives, so they end by themselves when nothing is published.
 */
final class MeshChannels {

    /** Channels pay only if broadcasts follow each other within this time, which is their default idle timeout. */
    static final long IN_USE_MILLIS = 30_000;
    /** A channel that has not acknowledged a broadcast after this time is not used until it does. */
    static final long ACK_MILLIS = 200;
    /** How long a member that could not be reached is not dialled again. */
    static final long REDIAL_MILLIS = 10_000;
    /** How much later than the start of an input the links may read their clock. */
    private static final long CLOCK_SLACK_MILLIS = 50;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Set<NodeId> members;
    private final Set<NodeId> neighbours;
    private final GossipLinks links;
    private final Consumer<NodeId> dial;

    private long publishedAt = NEVER;
    private long dialledAt = NEVER;
    private long usedAt = NEVER;
    /** When the first broadcast was sent that is not known to be acknowledged. */
    private long unacknowledgedSince = NEVER;

    /** The sets are live views. */
    MeshChannels(Set<NodeId> members, Set<NodeId> neighbours, GossipLinks links, Consumer<NodeId> dial) {
        this.members = members;
        this.neighbours = neighbours;
        this.links = links;
        this.dial = dial;
    }

    /** The members or neighbours have changed, so a channel that is missing is dialled without delay. */
    void onMembersChanged() {
        dialledAt = NEVER;
    }

    /** The members that a broadcast reaches over channels. */
    List<NodeId> peers() {
        return members.stream().filter(member -> !neighbours.contains(member)).toList();
    }

    /** Whether all channels can take a broadcast, which must then be sent. If some are missing, they are dialled. */
    boolean tryUse(long now) {
        boolean frequent = now - publishedAt <= IN_USE_MILLIS;
        publishedAt = now;
        List<NodeId> peers = peers();
        List<NodeId> missing =
                peers.stream().filter(peer -> !links.isDirect(peer)).toList();
        if (!missing.isEmpty()) {
            if (frequent && now - dialledAt >= REDIAL_MILLIS) {
                dialledAt = now;
                missing.forEach(dial);
            }
            return false;
        }
        if (members.stream().anyMatch(links::isCongested) || !areAcknowledged(now)) {
            return false;
        }
        usedAt = now;
        return true;
    }

    private boolean areAcknowledged(long now) {
        long waited = now - unacknowledgedSince;
        if (waited < ACK_MILLIS) {
            return true;
        }
        if (!members.stream().allMatch(member -> links.receivedWithin(member, waited + CLOCK_SLACK_MILLIS))) {
            return false;
        }
        unacknowledgedSince = now;
        return true;
    }

    /** A broadcast has arrived over a channel. */
    void onReceived(long now) {
        usedAt = now;
    }

    /** Whether the channel to a node is kept open for broadcasts. */
    boolean isInUse(NodeId node, long now) {
        return now - usedAt <= IN_USE_MILLIS && members.contains(node);
    }
}
