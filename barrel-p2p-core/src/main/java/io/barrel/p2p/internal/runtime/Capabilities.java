package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.client.InternalSubscriber;
import io.barrel.p2p.internal.client.KeyRotationClient;
import io.barrel.p2p.internal.client.MembershipClient;
import io.barrel.p2p.internal.client.MessagingClient;
import io.barrel.p2p.internal.client.NeighboursClient;
import io.barrel.p2p.internal.client.PathsClient;
import io.barrel.p2p.internal.client.RevocationsClient;
import io.barrel.p2p.internal.client.RosterClient;
import io.barrel.p2p.internal.client.SynchronizationClient;
import io.barrel.p2p.internal.client.backup.BackupsClient;
import io.barrel.p2p.internal.client.cache.EvictionsClient;
import io.barrel.p2p.internal.client.gossip.GossipClient;
import io.barrel.p2p.internal.client.keyed.BucketsClient;
import io.barrel.p2p.internal.client.keyed.KeyedServices;
import io.barrel.p2p.internal.client.keyed.LocksClient;
import io.barrel.p2p.internal.client.leader.LeaderElectionClient;
import io.barrel.p2p.internal.client.lease.Leases;
import io.barrel.p2p.internal.client.lease.ScopeLeaseClient;
import io.barrel.p2p.internal.client.lock.LockServices;
import io.barrel.p2p.internal.client.lock.Locks;
import io.barrel.p2p.internal.client.map.MapsClient;
import io.barrel.p2p.internal.client.schedule.ReminderReplicator;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.internal.client.schedule.SchedulesClient;
import io.barrel.p2p.internal.client.service.ServiceRegistryClient;
import io.barrel.p2p.internal.client.shard.ShardingClient;
import io.barrel.p2p.internal.client.stream.StreamAcceptor;
import io.barrel.p2p.internal.client.stream.StreamPort;
import io.barrel.p2p.internal.client.stream.StreamsClient;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.runtime.delivery.BroadcastForwarder;
import io.barrel.p2p.internal.runtime.engine.NodeEngine;
import io.barrel.p2p.internal.runtime.engine.NodeExecutors;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.internal.runtime.engine.SharedState;
import io.barrel.p2p.internal.runtime.engine.Version;
import io.barrel.p2p.internal.runtime.loop.HandlerContext;
import io.barrel.p2p.internal.runtime.metrics.P2pMetrics;
import io.barrel.p2p.internal.runtime.metrics.SharedLimit;
import io.barrel.p2p.internal.runtime.metrics.SharedStoreMeters;
import io.barrel.p2p.internal.state.claim.CallbackKind;
import io.barrel.p2p.internal.state.scope.NameConflicts;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.path.Paths;
import io.barrel.p2p.schedule.ScheduleConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.stream.StreamConfig;
import io.barrel.p2p.stream.Streams;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A node's whole API, as one {@link Capability}: creates the clients and passes each call on to them. Any thread may
 * call it; its fields are final, and each client guards its own state.
 */
public final class Capabilities implements Capability {

    public final Membership membership;
    public final Gossip gossip;
    public final Messaging messaging;
    public final ServiceRegistryClient services;
    public final NeighboursClient neighbours;
    public final RosterClient roster;
    public final TrustStore trustStore;
    public final KeyRotation keyRotation;
    public final RevocationsClient revocations;
    public final NameConflicts conflicts;
    public final NameCheck nameCheck;
    public final LeaderElectionClient leaders;
    public final ShardingClient shards;
    public final SchedulesClient schedules;
    public final RemindersClient reminders;
    public final MapsClient maps;
    public final EvictionsClient evictions;
    public final Locks shedLocks;
    public final LocksClient locks;
    public final BucketsClient buckets;
    public final Paths paths;
    public final Streams streams;
    public final SynchronizationClient synchronization;
    public final Backups backups;

    final ScopeLeaseClient scopeLease;

    private final SharedState shared;
    private final Supplier<Optional<NodeEngine>> running;
    private final P2pMetrics nodeMetrics;
    private final Claims claims;
    private final StreamAcceptor acceptor;
    private final List<Capability> startOrder;
    private final List<Capability> stopOrder;

    /**
     * Creates the clients; the application has registered nothing yet.
     *
     * @param running the engine; empty while the node does not run
     */
    Capabilities(SharedState shared, Supplier<Optional<NodeEngine>> running, NotRunning notRunning) {
        this.shared = shared;
        this.running = running;
        BarrelP2pConfig config = shared.config;
        NodeRuntime runtime = shared.runtime;
        Clock clock = runtime.clock();
        Scope scope = shared.options(Scope.class).orElse(Scope.NONE);

        this.membership = new MembershipClient(running::get, config.membership(), config.listenPort(), notRunning);
        this.gossip = new GossipClient(running::get, config.gossip(), shared.subscribers, notRunning, shared.failures);

        this.messaging = new MessagingClient(
                () -> running.get().flatMap(NodeEngine::messaging),
                config.messaging(),
                shared.handlers,
                notRunning,
                shared.failures);
        this.services = new ServiceRegistryClient(
                running::get,
                messaging,
                shared.handlers,
                runtime.random(),
                notRunning,
                System::nanoTime,
                HandlerContext::propagate,
                shared.failures);
        this.neighbours = new NeighboursClient(membership, gossip, messaging);
        this.roster = new RosterClient(() -> running.get().map(NodeEngine::roster), notRunning, Version.current());
        this.paths = new PathsClient(running::get);
        Supplier<Optional<? extends StreamPort>> streamPort =
                () -> running.get().map(NodeEngine::streams);
        this.acceptor = new StreamAcceptor(streamPort);
        StreamConfig streamConfig = shared.options(StreamConfig.class).orElse(StreamConfig.DEFAULT);
        this.streams =
                new StreamsClient(streamPort, messaging, streamConfig, notRunning, acceptor, clock.millis() << 20);

        Supplier<NodeEngine> required = () ->
                running.get().orElseThrow(() -> new IllegalStateException(notRunning.message("use keys and pins")));
        this.trustStore = new TrustStoreClient(required);
        this.keyRotation = new KeyRotationClient(() -> required.get().keyRotation());
        this.revocations = new RevocationsClient(
                () -> running.get().map(NodeEngine::revocations),
                () -> running.get().map(NodeEngine::revocationsInForce).orElse(0),
                notRunning);

        this.conflicts = new NameConflicts(conflict -> shared.problems.found(ScopeConflictReporter.problem(conflict)));
        this.nameCheck = new NameCheck(running, runtime::await);
        this.claims = new Claims(running::get);
        shared.listeners.add((InternalSubscriber<NodeEvent>)
                event -> services.onEvent(event, task -> claims.execute(CallbackKind.COMPLETIONS, task)));
        Leases leases = new Leases(
                shared.options(LeaseConfig.class).orElse(LeaseConfig.DEFAULT),
                scope,
                running::get,
                claims,
                shared.problems);
        this.scopeLease = new ScopeLeaseClient(leases, scope, running::get);
        this.leaders = new LeaderElectionClient(claims, leases);
        this.shards = new ShardingClient(claims);
        this.schedules = new SchedulesClient(running::get, claims, leases, notRunning);
        ReminderReplicator copies = new ReminderReplicator(running::get, this::activePeers, messaging);
        this.reminders = new RemindersClient(
                running::get, claims, leases, schedules::execute, notRunning, copies::copy, shared.failures);
        schedules.readRecurrencesWith(reminders::recurrence);
        if (!shared.options(ScheduleConfig.class).orElse(ScheduleConfig.DEFAULT).isEnabled()) {
            schedules.disable();
            reminders.disableHandlers();
        }
        this.maps = new MapsClient(
                running::get, task -> claims.execute(CallbackKind.MAPS, task), notRunning, shared.failures);
        this.evictions =
                new EvictionsClient(running::get, messaging, roster, notRunning, clock::millis, shared.failures);
        KeyedServices keyed = new KeyedServices(
                running::get,
                claims,
                () -> runtime.random().nextLong(),
                config.replica().maxClockSkew(),
                notRunning);
        this.locks = new LocksClient(keyed);
        this.buckets = new BucketsClient(keyed, shared.heapBytes);
        this.shedLocks = new Locks(
                running::get,
                new LockServices(scope, leaders, leases, messaging, roster, this::activePeers, conflicts, notRunning));
        this.synchronization = new SynchronizationClient(running::get, notRunning, clock, runtime::await);
        this.backups =
                new BackupsClient(running::get, maps, reminders, synchronization, notRunning, config.dataDir(), clock);

        this.nodeMetrics = new P2pMetrics(
                shared.statistics,
                shared.authStatistics,
                Stream.of(NodeState.values()).map(NodeState::word).toList(),
                () -> running.get()
                        .map(node -> node.info().state())
                        .orElse(NodeState.STOPPED)
                        .word(),
                () -> running.get().filter(NodeEngine::isBackingOff).isPresent(),
                membership::views,
                () -> running.get().map(NodeEngine::connections).orElse(List.of()),
                () -> running.get().map(NodeEngine::transport).orElse(TransportStatistics.NONE),
                () -> running.get().map(NodeEngine::authentication),
                clock);

        // Shards and elections start before the claims, which enter their groups and so cause notices.
        // Leases come after their users, whose releases they wait for at a stop.
        this.startOrder = List.of(
                services,
                neighbours,
                roster,
                revocations,
                shards,
                leaders,
                locks.capability(),
                buckets.capability(),
                claims,
                new ScopeConflictReporter(conflicts, schedules::has),
                schedules,
                copies,
                reminders,
                maps,
                evictions,
                shedLocks,
                scopeLease,
                leases,
                acceptor,
                synchronization);
        // Maps and services wait for their own threads, which must not delay the futures that the others complete.
        List<Capability> last = List.of(maps, shards, services);
        this.stopOrder = Stream.concat(startOrder.stream().filter(each -> !last.contains(each)), last.stream())
                .toList();
    }

    private List<NodeId> activePeers() {
        return membership.views().active().stream()
                .map(active -> active.peer().node())
                .toList();
    }

    /** Calls the application on these threads from now on. */
    void runOn(NodeExecutors threads) {
        shared.subscribers.runOn(threads.gossip);
        claims.runEachOn(threads::callbacks);
        schedules.runOn(threads.jobs);
        evictions.runOn(threads.caches);
        acceptor.runOn(threads.streams);
    }

    @Override
    public void registerHandlers(HandlerRegistry handlers) {
        startOrder.forEach(capability -> capability.registerHandlers(handlers));
        handlers.add(
                BroadcastForwarder.ADDRESS,
                message -> running.get()
                        .map(node -> node.forwarder().onRequest(message))
                        .orElseGet(() ->
                                CompletableFuture.failedFuture(new IllegalStateException("the node is starting"))));
    }

    @Override
    public void registerChecks(Problems problems) {
        startOrder.forEach(capability -> capability.registerChecks(problems));
        new ScheduleProblems(running, schedules, reminders).register(problems);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        nodeMetrics.bindTo(registry);
        startOrder.forEach(capability -> capability.bindTo(registry));
        locks.bindTo(registry);
        buckets.bindTo(registry);
        shared.storeStatus.bindTo(registry);
        shared.problems.bindTo(registry);
        shared.failures.bindTo(registry);
        shared.options(SharedStoreConfig.class)
                .ifPresent(config -> SharedStoreMeters.bindTo(registry, config.view(), shared.runtime.clock()));
        shared.memory.bindTo(registry, () -> gossip.status().cachedBytes());
        SharedLimit.bindTo(
                registry,
                limit -> running.get().map(node -> node.utilization(limit)).orElse(0.0));
    }

    @Override
    public void onStarted() {
        startOrder.forEach(Capability::onStarted);
    }

    @Override
    public void onNotice(StateNotice notice) {
        startOrder.forEach(capability -> capability.onNotice(notice));
    }

    @Override
    public CompletableFuture<Void> onLeaving() {
        return CompletableFuture.allOf(
                stopOrder.stream().map(Capability::onLeaving).toArray(CompletableFuture[]::new));
    }

    @Override
    public CompletableFuture<Void> onLeft(long timeoutMillis) {
        return CompletableFuture.allOf(
                stopOrder.stream().map(each -> each.onLeft(timeoutMillis)).toArray(CompletableFuture[]::new));
    }

    @Override
    public void onGraceExpired() {
        stopOrder.forEach(Capability::onGraceExpired);
    }

    @Override
    public void onClosed() {
        stopOrder.forEach(Capability::onClosed);
    }

    @Override
    public void onStopped() {
        stopOrder.forEach(Capability::onStopped);
    }

    /**
     * Waits for the jobs that run, and then hands shards and leaderships over. Returns a copy, because a stage that its
     * caller has completed skips its step.
     */
    public CompletionStage<Void> retire() {
        return schedules
                .retire(reminders.isHandling())
                .thenCompose(done -> CompletableFuture.allOf(shards.retire(), leaders.retire()))
                .copy();
    }

    /** As {@link #retire()}, but abandons the shards and fails after the timeout. */
    @SuppressWarnings("FutureReturnValueIgnored") // they complete the result
    public CompletionStage<Void> retire(Duration timeout) {
        CompletableFuture<Void> result = new NodeFuture<>();
        AtomicBoolean ended = new AtomicBoolean();
        CompletionStage<Void> retired = retire();
        Runnable cancelTimeout = claims.schedule(timeout.toMillis(), () -> {
            if (ended.compareAndSet(false, true)) {
                CompletableFuture.allOf(shards.retireNow(), leaders.retire())
                        .whenComplete((done, failure) -> claims.fail(
                                result,
                                new TimeoutException(
                                        "jobs or shards did not end within " + timeout.toMillis() + " ms")));
            }
        });
        retired.whenComplete((done, failure) -> {
            cancelTimeout.run();
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (ended.compareAndSet(false, true)) {
                result.complete(null);
            }
        });
        return claims.awaitable(result);
    }
}
