package io.barrel.p2p.shard;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A shard group, according to one node. Immutable. */
public final class ShardStatus {

    private final String name;
    private final GroupView view;
    private final Map<NodeId, Integer> owners;
    private final List<NodeId> conflicting;
    private final Map<Integer, NodeId> moves;
    private final Duration vacancy;
    private final int held;
    private final int acquiring;
    private final List<Integer> failed;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public ShardStatus(
            String name,
            GroupView view,
            Map<Integer, NodeId> moves,
            Duration vacancy,
            int held,
            int acquiring,
            List<Integer> failed) {
        this.name = name;
        this.view = view;
        this.owners = countByOwner(view);
        this.conflicting = view.participants().stream()
                .filter(participant -> participant.seats() != view.seats())
                .map(Participant::node)
                .toList();
        this.moves = Map.copyOf(moves);
        this.vacancy = vacancy;
        this.held = held;
        this.acquiring = acquiring;
        this.failed = List.copyOf(failed);
    }

    private static Map<NodeId, Integer> countByOwner(GroupView view) {
        Map<NodeId, Integer> owners = new TreeMap<>();
        for (Participant participant : view.participants()) {
            if (participant.seats() == view.seats()) {
                owners.put(participant.node(), 0);
            }
        }
        for (int seat = 0; seat < view.seats(); seat++) {
            Fence holder = view.holder(seat);
            if (holder != null) {
                owners.merge(holder.holder(), 1, Integer::sum);
            }
        }
        return Collections.unmodifiableMap(owners);
    }

    /** The name of the group. */
    public String name() {
        return name;
    }

    /** How many partitions the group has. */
    public int partitions() {
        return view.seats();
    }

    /** How many partitions each participating node has, ordered by the name of the node. */
    public Map<NodeId, Integer> owners() {
        return owners;
    }

    /** How many partitions have no owner at the moment. */
    public int unowned() {
        return partitions() - owners.values().stream().mapToInt(count -> count).sum();
    }

    /**
     * The longest time for which one of the {@linkplain #unowned unowned} partitions has had no owner; zero if there is
     * none. The time in which this node waited for its cluster after a start does not count.
     */
    public Duration vacancy() {
        return vacancy;
    }

    /** The owner of a partition, counted from 0; empty if it has none, or the group has no such partition. */
    public Optional<NodeId> owner(int partition) {
        return Optional.ofNullable(view.holder(partition)).map(Fence::holder);
    }

    /** The node to which the owner of a partition is to hand it over; empty if it stays, or has no {@link #owner}. */
    public Optional<NodeId> movingTo(int partition) {
        return Optional.ofNullable(moves.get(partition));
    }

    /** How many partitions are {@linkplain #movingTo moving}. */
    public int moving() {
        return moves.size();
    }

    /** How many partitions this node has, as {@link ShardGroup#held()} lists them. */
    public int held() {
        return held;
    }

    /** Nodes that get no partitions because they take part with another number of partitions. */
    public List<NodeId> conflicting() {
        return conflicting;
    }

    /** How many partitions this node has whose {@link ShardListener#acquired} waits for a thread or still runs. */
    public int acquiring() {
        return acquiring;
    }

    /**
     * The partitions that nobody serves because {@link ShardListener#acquired} threw on this node, in order. Between
     * the attempts, all nodes count them as {@linkplain #unowned unowned}.
     */
    public List<Integer> failed() {
        return failed;
    }
}
