package io.barrel.p2p.internal.client.shard;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.internal.state.claim.GroupNames;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.shard.ShardStatus;
import io.barrel.p2p.shard.Sharding;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Implements {@link Sharding}. Groups stay joined across restarts of the node. Any thread. */
public final class ShardingClient implements Sharding, Capability {

    private static final GroupNames NAMES = new GroupNames("shards:", "a group", MAX_NAME);

    private final Claims claims;
    private final Map<String, JoinedGroup> joined = new ConcurrentHashMap<>();

    /** Those that are joined, and those that were closed and still release their partitions. */
    private final Set<JoinedGroup> live = ConcurrentHashMap.newKeySet();

    /** Creates a client that takes part in no group yet. */
    public ShardingClient(Claims claims) {
        this.claims = claims;
    }

    @Override
    public ShardGroup join(String name, ShardOptions options, ShardListener listener) {
        String group = NAMES.group(name);
        JoinedGroup joins = new JoinedGroup(name, group, options, listener, claims, this::close);
        if (joined.putIfAbsent(name, joins) != null) {
            throw new IllegalArgumentException("This node already takes part in the group " + name);
        }
        live.add(joins);
        // A partition's time starts with its call of releasing, which only the group knows.
        ClaimOptions claim =
                new ClaimOptions(options.partitions(), Placement.SPREAD, true, 0, false, 1, ClaimOptions.UNLIMITED);
        claims.join(group, claim, null, joins);
        return joins;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // quitting does not fail
    private void close(JoinedGroup group) {
        if (joined.remove(group.name(), group)) {
            group.quit().thenRun(() -> live.remove(group));
        }
    }

    @Override
    public void onStarted() {
        live.forEach(JoinedGroup::started);
    }

    /**
     * Lets the application finish with all its partitions, because this node is about to stop. Its groups are kept for
     * the next start.
     */
    public CompletableFuture<Void> retire() {
        return forAll(JoinedGroup::retire);
    }

    /**
     * Calls {@link ShardListener#lost} for all partitions that the application still has. No more are taken until the
     * next start.
     *
     * @return completes when the calls have returned
     */
    @Override
    public CompletableFuture<Void> onLeaving() {
        return forAll(JoinedGroup::abandon);
    }

    /** As {@link #onLeaving}, and hands the partitions over when the calls have returned, or after a second. */
    @SuppressWarnings("FutureReturnValueIgnored") // abandoning does not fail
    public CompletableFuture<Void> retireNow() {
        return forAll(group -> {
            CompletableFuture<Void> waited = new CompletableFuture<>();
            claims.schedule(LocalPartition.LOST_MILLIS, () -> waited.complete(null));
            group.abandon().thenRun(() -> waited.complete(null));
            return waited.thenCompose(done -> group.pause());
        });
    }

    @Override
    public void onGraceExpired() {
        live.forEach(JoinedGroup::stopping);
    }

    private CompletableFuture<Void> forAll(Function<JoinedGroup, CompletableFuture<Void>> step) {
        return CompletableFuture.allOf(live.stream().map(step).toArray(CompletableFuture[]::new));
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        gauge(registry, "active", JoinedGroup::active);
        gauge(registry, "acquiring", JoinedGroup::acquiring);
        gauge(registry, "failed", group -> group.failed().size());
    }

    private void gauge(MeterRegistry registry, String state, ToIntFunction<JoinedGroup> count) {
        Gauge.builder(
                        "barrel.p2p.shard.partitions",
                        live,
                        all -> all.stream().mapToInt(count).sum())
                .description("Partitions of shards on this node, by state")
                .tag("state", state)
                .register(registry);
    }

    @Override
    public List<ShardStatus> groups() {
        return claims.groups().stream()
                .filter(NAMES::matches)
                .map(group -> status(NAMES.name(group), claims.group(group)))
                .toList();
    }

    private ShardStatus status(String name, GroupView view) {
        Map<NodeId, Integer> owners = new HashMap<>();
        List<NodeId> conflicting = new ArrayList<>();
        for (Participant participant : view.participants()) {
            if (participant.seats() == view.seats()) {
                owners.put(participant.node(), 0);
            } else {
                conflicting.add(participant.node());
            }
        }
        for (int seat = 0; seat < view.seats(); seat++) {
            Fence holder = view.holder(seat);
            if (holder != null) {
                owners.merge(holder.holder(), 1, Integer::sum);
            }
        }
        JoinedGroup joinedGroup = joined.get(name);
        return new ShardStatus(
                name,
                view.seats(),
                owners,
                conflicting,
                joinedGroup == null ? 0 : joinedGroup.acquiring(),
                joinedGroup == null ? List.of() : joinedGroup.failed());
    }
}
