package io.barrel.p2p.leader;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.GroupNames;
import io.barrel.p2p.claim.GroupView;
import io.barrel.p2p.claim.HolderEvents;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Objects;

/** Publishes {@link LeaderChanged} when the leader of an election changes. Stateless. */
public final class LeaderEvents implements HolderEvents {

    /** The names of the groups of claims that are elections. */
    static final GroupNames NAMES = new GroupNames("leader:", "an election", LeaderElection.MAX_NAME);

    @Override
    public List<LeaderChanged> of(String group, GroupView before, GroupView after) {
        if (!NAMES.isOne(group)) {
            return List.of();
        }
        Fence was = before.holder(0);
        Fence is = after.holder(0);
        NodeId former = was == null ? null : was.holder();
        NodeId leader = is == null ? null : is.holder();
        return Objects.equals(leader, former)
                ? List.of()
                : List.of(new LeaderChanged(NAMES.name(group), leader, former));
    }
}
