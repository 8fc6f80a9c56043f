package io.barrel.p2p.internal.node;

import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.internal.node.StartConditions.Exemption;
import io.barrel.p2p.internal.node.StartWait.Reason;
import io.barrel.p2p.internal.protocol.replica.DurableState;
import io.barrel.p2p.internal.protocol.replica.LastMembers;
import io.barrel.p2p.internal.protocol.replica.StartPort;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.protocol.swim.RosterView;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Collects what a starting node learns, and applies the {@link StartRule} to it until the node is in service. Times are
 * monotonic milliseconds. No I/O. The loop drives it; other threads read only its volatile status.
 */
final class StartMachine implements StartPort {

    /** Members dial a missing seed node every second, and a dial that came too early lasts this long. */
    private static final long LISTEN_MILLIS = 3_000;

    /** In this time, the entries and the record of a member that has arrived begin to reach the others. */
    private static final long SETTLE_MILLIS = 1_000;

    /** For this long after a refusal, the silence of a seed node does not show that the refusal has ended. */
    private static final long REFUSAL_MILLIS = 10_000;

    /** How long a DNS answer may be out of date: the cache of CoreDNS in Kubernetes' default configuration. */
    private static final long DNS_CACHE_MILLIS = 30_000;

    /** Of the time between two reviews, at most this much counts as waiting: the node may have been paused. */
    private static final long MAX_GAP_MILLIS = 10_000;

    /** How long the application gets to call {@code join} again. A first read of a map waits longer. */
    private static final long JOIN_CALL_MILLIS = 8_000;

    private static final int MAX_FAILED_DIALS = 16;

    private final MachineContext context;
    private final StartConditions conditions;
    private final StartConfig config;
    private final RosterView roster;
    private final List<DurableState> states;
    private final LongSupplier wallMillis;
    private final boolean wasInService;
    private final Set<NodeId> failedDials = new LinkedHashSet<>();

    private volatile StartStatus status;
    private @Nullable StartWait wait = StartWait.of(Reason.SEARCHING, List.of());
    private LastMembers latest;
    private @Nullable SeedResults seeds;
    private @Nullable ReadyPods pods;
    private List<String> refusing = List.of();
    private boolean started;
    private boolean isEmpty;
    private boolean hasServedWithoutEntries;
    private boolean hadPeers;
    private boolean mayJoinManually;
    private boolean areTablesCurrent = true;

    /** Whether the node has given up waiting without any data, and DNS has not listed it as ready yet. */
    private boolean isTentative;

    private long startedAt;
    private long reviewedAt;
    private long refusedUntil;
    private long settledAt = Long.MIN_VALUE;
    private long waitedMillis;
    private long idleMillis;

    /** Reads the states only from {@link #onStarted} on. The wall clock is in milliseconds since 1970. */
    StartMachine(MachineContext context, RosterView roster, List<DurableState> states, LongSupplier wallMillis) {
        this.context = context;
        this.conditions = context.ports.start();
        this.config = context.settings.options(StartConfig.class, StartConfig.DEFAULT);
        this.roster = roster;
        this.states = states;
        this.wallMillis = wallMillis;
        this.latest = conditions.recorded().orElse(LastMembers.UNKNOWN);
        this.wasInService = latest.at() != 0;
        this.mayJoinManually = conditions.joinedManually();
        this.pods = conditions.usesReadyName() ? ReadyPods.UNKNOWN : null;
        this.status = new StartStatus(null, false, false, config.forceStart(), expectsDials(), false);
    }

    /** Any thread. */
    StartStatus status() {
        return status;
    }

    /** The node has read its disk, and searches for its cluster from now on. */
    void onStarted() {
        if (!started) {
            started = true;
            startedAt = context.now;
            reviewedAt = context.now;
            isEmpty = conditions.recorded().isEmpty() && all(view -> !view.hasData() || !view.hasLineage());
            hasServedWithoutEntries = conditions.hasServed()
                    && conditions.recorded().isPresent()
                    && all(view -> !view.hasData() && view.entries() == 0);
            // A directory of release 9 does not say how its node has found its members.
            mayJoinManually |= hadMembers() && !wasInService && (conditions.hasServed() || any(SyncView::hasData));
            // A clock that was ahead must not make this record the latest for ever.
            latest = new LastMembers(Math.min(latest.at(), wallMillis.getAsLong()), latest.names());
            review();
        }
    }

    void onSeeds(SeedResults results) {
        seeds = results;
        if (!results.refusing().isEmpty() || context.now >= refusedUntil || refusing.isEmpty()) {
            refusing = results.refusing();
            refusedUntil = context.now + REFUSAL_MILLIS;
        }
        review();
    }

    void onReadyPods(NodeInput.PodsListed listed) {
        review();
        pods = listed.pods();
        areTablesCurrent = listed.areTablesCurrent();
        review();
    }

    void onDialRefused(NodeId caller) {
        if (failedDials.size() < MAX_FAILED_DIALS && failedDials.add(caller)) {
            review();
        }
    }

    @Override
    public void onLastMembers(LastMembers members) {
        if (!status.isInService()
                && members.at() > latest.at()
                && !members.names().isEmpty()) {
            latest = members;
            review();
        }
    }

    @Override
    public void onProgress() {
        if (context.now < settledAt) {
            settledAt = context.now + SETTLE_MILLIS;
        }
    }

    @Override
    public boolean mustWait() {
        if (context.now != reviewedAt) {
            review();
        }
        return wait != null && isHeldKind();
    }

    /** Whether the node must take no leaderships, shards or jobs yet. */
    boolean holdsWork() {
        return conditions.dataUse().get().holdsApplication() && mustWait() && !any(SyncView::hasNeighbourInService);
    }

    private boolean isHeldKind() {
        return conditions.exemption() == Exemption.NONE && usesData();
    }

    private boolean usesData() {
        DataUse use = conditions.dataUse().get();
        return use == DataUse.USED || (use != DataUse.NONE && !hasServedWithoutEntries);
    }

    @Override
    public boolean isProvisional() {
        return !status.isInService();
    }

    @Override
    public boolean awaitsReadyPods() {
        return pods != null && isProvisional();
    }

    @Override
    public boolean hasAllMembers() {
        return latest.at() != 0 && absent(latest.names()).isEmpty();
    }

    @Override
    public boolean hasLostMembers() {
        return roster.count(MemberStatus.SUSPECT) + roster.count(MemberStatus.DEAD) > 0;
    }

    @Override
    public LastMembers lastMembers() {
        return latest;
    }

    /** Applies the rule again, because time has passed or something has changed. */
    void review() {
        if (!started || status.isInService()) {
            return;
        }
        StartRule rule = observe();
        boolean isExcused = config.forceStart()
                || (conditions.exemption() == Exemption.FROM_RULE && pods == null)
                || context.join.servesFromTables()
                || all(SyncView::hasServedCopy);
        isTentative &= pods == null || !(pods.listsSelf() && pods.hasUnreachedReadyPod());
        // A node without data that does not wait needs no exit, and must not take one for the others.
        boolean hasExit = usesData() || pods != null;
        boolean needsJoin = mayJoinManually && seeds != null && !seeds.hasOthers() && !seeds.listsSelf();
        boolean timedOut = hasExit
                && (Duration.ofMillis(waitedMillis).compareTo(config.bootstrapTimeout()) >= 0
                        || (needsJoin && waitedMillis >= JOIN_CALL_MILLIS));
        setWait(isExcused || isTentative ? null : rule.decide(timedOut).orElse(null));
        boolean hasPassed = wait == null
                && all(SyncView::hasBeenSynchronized)
                && (pods == null || isExcused || isTentative || all(SyncView::hasNeighboursCopies));
        if (hasPassed && timedOut && !isExcused && !isTentative) {
            rule.decide(false)
                    .filter(given -> given.reason() != Reason.SEARCHING)
                    .ifPresent(this::onGivenUp);
        }
        boolean isInService = hasPassed && (!isTentative || isExcused || (pods != null && pods.isReady()));
        status = new StartStatus(
                any(SyncView::hasNeighbourInService) ? null : wait,
                hasPassed,
                isInService,
                config.forceStart(),
                !isInService && expectsDials(),
                needsJoin && wait != null && wait.reason().concernsData());
        context.join.onStartReviewed(config.forceStart() || rule.outlastsRefusals(), context.now);
    }

    private void setWait(@Nullable StartWait next) {
        if (next != null && next.reason().stopsTimeout()) {
            waitedMillis = 0;
        } else if (next != null && next.reason() == Reason.FAILED_DIALS && !next.equals(wait) && isEmpty) {
            // Those nodes do not dial again soon, so a start with a corrected cookie must expect them.
            context.effects.storage().saveMembers(LastMembers.UNKNOWN);
        }
        wait = next;
    }

    private StartRule observe() {
        long now = context.now;
        long elapsed = Math.min(now - reviewedAt, MAX_GAP_MILLIS);
        reviewedAt = now;
        waitedMillis += elapsed;
        idleMillis = pods != null && pods.isIdle() ? idleMillis + elapsed : 0;
        boolean hasPeers = roster.countPresent() > 1;
        hadPeers |= hasPeers;
        List<NodeId> missing = absent(latest.names());
        if (!missing.isEmpty()) {
            settledAt = now + SETTLE_MILLIS;
        }
        long retention = context.settings.replica().tombstoneRetention().toMillis();
        return new StartRule(
                pods,
                idleMillis >= DNS_CACHE_MILLIS,
                seeds,
                refusing,
                areTablesCurrent && all(SyncView::hasStoredCopy),
                latest.at() != 0,
                missing,
                wallMillis.getAsLong() - latest.at() >= retention
                        && any(SyncView::hasData)
                        && conditions.exemption() == Exemption.NONE,
                wasInService,
                isEmpty,
                hadMembers() && !wasInService && !hadPeers,
                absent(failedDials),
                hasPeers,
                now >= settledAt,
                now - startedAt >= LISTEN_MILLIS);
    }

    private void onGivenUp(StartWait given) {
        isTentative = pods != null && !wasInService;
        if (isHeldKind() || pods != null) {
            context.effects.storage().onBootstrapTimeout(given);
        }
    }

    private boolean expectsDials() {
        return hadMembers() && !hadPeers && !mayJoinManually;
    }

    private boolean hadMembers() {
        return conditions.recorded().filter(own -> own.names().size() != 1).isPresent();
    }

    private List<NodeId> absent(Collection<NodeId> nodes) {
        NodeId self = context.settings.self().node();
        return nodes.stream()
                .filter(node -> !node.equals(self) && !roster.isPresent(node))
                .toList();
    }

    private boolean all(Predicate<SyncView> condition) {
        return states.stream().map(DurableState::sync).allMatch(condition);
    }

    private boolean any(Predicate<SyncView> condition) {
        return !all(condition.negate());
    }
}
