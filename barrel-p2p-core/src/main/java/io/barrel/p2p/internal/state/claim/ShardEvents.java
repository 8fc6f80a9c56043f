package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.shard.PartitionOwnerChanged;
import io.barrel.p2p.shard.Sharding;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Publishes one {@link PartitionOwnerChanged} for all partitions that move between two owners at once. Stateless. */
public final class ShardEvents {

    /** The names of the groups of claims that are shards. */
    public static final GroupNames NAMES = new GroupNames("shards:", "a group", Sharding.MAX_NAME);

    private record Change(@Nullable NodeId owner, @Nullable NodeId former) {}

    private ShardEvents() {}

    static List<PartitionOwnerChanged> of(String group, GroupView before, GroupView after) {
        if (!NAMES.matches(group)) {
            return List.of();
        }
        Map<Change, List<Integer>> changes = new LinkedHashMap<>();
        for (int seat = 0; seat < Math.max(before.seats(), after.seats()); seat++) {
            NodeId owner = node(after.holder(seat));
            NodeId former = node(before.holder(seat));
            if (!Objects.equals(owner, former)) {
                changes.computeIfAbsent(new Change(owner, former), change -> new ArrayList<>())
                        .add(seat);
            }
        }
        return changes.entrySet().stream()
                .map(change -> new PartitionOwnerChanged(
                        NAMES.name(group),
                        change.getValue(),
                        change.getKey().owner(),
                        change.getKey().former()))
                .toList();
    }

    private static @Nullable NodeId node(@Nullable Fence fence) {
        return fence == null ? null : fence.holder();
    }
}
