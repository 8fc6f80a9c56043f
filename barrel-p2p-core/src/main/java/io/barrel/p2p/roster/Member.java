package io.barrel.p2p.roster;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node of the cluster, as this node knows it.
 *
 * @param node its name
 * @param incarnation increased by each start; a greater one replaces what was known of a smaller one
 * @param status its state, as far as the cluster knows
 * @param address the address at which it is dialled
 * @param metadata the metadata it was configured with
 * @param since when another node, or the member itself, set the status, by the clock of that node
 * @param accuser the node that could not reach it; null while it is alive or if it left
 * @param reason how the accuser noticed that; null while it is alive or if it left
 * @param version of its software, such as {@code 0.2.0+5}, where the suffix numbers the releases from the fourth on;
 *     null if its release does not send it
 */
public record Member(
        NodeId node,
        long incarnation,
        MemberStatus status,
        PeerAddress address,
        Map<String, String> metadata,
        Instant since,
        @Nullable NodeId accuser,
        @Nullable SuspicionReason reason,
        @Nullable String version) {

    /** Copies the metadata. */
    public Member {
        metadata = Map.copyOf(metadata);
    }
}
