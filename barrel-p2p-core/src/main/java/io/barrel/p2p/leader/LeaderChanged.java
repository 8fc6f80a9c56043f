package io.barrel.p2p.leader;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * According to this node, the leader of an election has changed, or there is no leader any more. Events may be dropped,
 * so use them for logs and pages; code that acts on a change uses {@link Candidacy#listen}.
 *
 * @param election the name of the election
 * @param leader the current leader; null if there is none
 * @param former the previous leader; null if there was none
 */
public record LeaderChanged(
        String election, @Nullable NodeId leader, @Nullable NodeId former) implements NodeEvent {

    @Override
    public String word() {
        return "leader_changed";
    }

    @Override
    public @Nullable NodeId subject() {
        return leader;
    }

    @Override
    public String text() {
        return leader == null ? "nobody leads " + election : leader + " leads " + election;
    }
}
