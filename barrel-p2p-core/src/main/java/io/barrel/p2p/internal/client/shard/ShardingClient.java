package io.barrel.p2p.internal.client.shard;

import static io.barrel.p2p.internal.state.claim.ShardEvents.NAMES;

import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.shard.ShardStatus;
import io.barrel.p2p.shard.Sharding;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Implements {@link Sharding}. Groups stay joined across restarts of the node.
 *
 * <p>Any thread may call it; the groups are in concurrent collections.
 */
public final class ShardingClient implements Sharding, Capability {

    private final Claims claims;
    private final Map<String, JoinedGroup> joined = new ConcurrentHashMap<>();

    /** The groups that are joined, and those that were closed and still release their partitions. */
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
        // No limit here: a partition's release timeout starts with its call of releasing, which only the group sees.
        ClaimOptions claim = new ClaimOptions(
                options.partitions(), Placement.SPREAD, true, 0, false, 1, ClaimOptions.UNLIMITED, false);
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
            CompletableFuture<Void> waited = new NodeFuture<>();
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
        total(registry, "held", "Partitions held by this node", ShardStatus::held);
        total(registry, "moving", "Partitions in the cluster awaiting handover", ShardStatus::moving);
        total(registry, "unowned", "Partitions in the cluster without an owner", ShardStatus::unowned);
    }

    private void gauge(MeterRegistry registry, String state, ToIntFunction<JoinedGroup> count) {
        Gauge.builder(
                        "barrel.p2p.shard.partitions",
                        live,
                        all -> all.stream().mapToInt(count).sum())
                .description("Partitions on this node, by state")
                .tag("state", state)
                .register(registry);
    }

    private void total(MeterRegistry registry, String name, String description, ToIntFunction<ShardStatus> count) {
        Gauge.builder(
                        "barrel.p2p.shard." + name,
                        this,
                        client -> client.groups().stream().mapToInt(count).sum())
                .description(description)
                .register(registry);
    }

    @Override
    public List<ShardStatus> groups() {
        return claims.groups().stream().filter(NAMES::matches).map(this::status).toList();
    }

    private ShardStatus status(String group) {
        String name = NAMES.name(group);
        GroupView view = claims.group(group);
        JoinedGroup local = joined.get(name);
        return new ShardStatus(
                name,
                view,
                view.moves(group),
                claims.vacancy(view),
                local == null ? 0 : local.held().size(),
                local == null ? 0 : local.acquiring(),
                local == null ? List.of() : local.failed());
    }

    @Override
    public void registerChecks(Problems problems) {
        problems.check(() -> claims.groups().stream().filter(NAMES::matches).flatMap(this::problems));
    }

    private Stream<Problem> problems(String group) {
        String name = NAMES.name(group);
        JoinedGroup local = joined.get(name);
        int failed = local == null ? 0 : local.failed().size();
        if (failed > 0) {
            return Stream.of(ProblemCode.PARTITIONS_WITHOUT_OWNER
                    .error(
                            name,
                            "Nobody serves " + Problem.count(failed, "partition")
                                    + ": ShardListener.acquired threw on this node.",
                            "Read the log of this node and fix the cause, or stop the node so that others take over.")
                    .alreadyLogged());
        }
        if (claims.vacancy(claims.group(group)).compareTo(Problem.GRACE_PERIOD) < 0) {
            return Stream.empty();
        }
        ShardStatus status = status(group);
        return Stream.of(
                ProblemCode.PARTITIONS_WITHOUT_OWNER.error(
                        name,
                        "Nobody owns " + status.unowned() + " of " + Problem.count(status.partitions(), "partition")
                                + ".",
                        "Read the logs of the group's nodes: ShardListener.acquired may throw on one of them. A node that has just started waits for up to barrel.p2p.claim.arrival-timeout, and one with the problem wrong_clock, database_unverified, lease_unavailable or node_isolated until that has ended."));
    }
}
