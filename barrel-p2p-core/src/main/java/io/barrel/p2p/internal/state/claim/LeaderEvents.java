package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.leader.LeaderChanged;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Objects;

/** Publishes {@link LeaderChanged} when the leader of an election changes. Stateless. */
public final class LeaderEvents {

    /** The names of the groups of claims that are elections. */
    public static final GroupNames NAMES = new GroupNames("leader:", "an election", LeaderElection.MAX_NAME);

    /** How the names of the elections begin that choose who grants locks. */
    public static final String LOCK_PREFIX = "shedlock:";

    private LeaderEvents() {}

    /** Whether a group is an election of the application. */
    static boolean isOfApplication(String group) {
        return NAMES.matches(group) && !isOfLock(group);
    }

    /** Whether a group is the election of a lock. */
    static boolean isOfLock(String group) {
        return NAMES.matches(group) && NAMES.name(group).startsWith(LOCK_PREFIX);
    }

    static List<LeaderChanged> of(String group, GroupView before, GroupView after) {
        if (!NAMES.matches(group)) {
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
