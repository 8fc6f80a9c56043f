package io.barrel.p2p;

import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.backup.BackupsClient;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.engine.MemoryConfig;
import io.barrel.p2p.engine.NodeEngine;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeRuntime;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.error.LinkageProblem;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.error.NotRunning;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.gossip.GossipClient;
import io.barrel.p2p.gossip.Subscribers;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.lock.Locks;
import io.barrel.p2p.loop.Ending;
import io.barrel.p2p.loop.Handling;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.membership.MembershipClient;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.messaging.Handlers;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingClient;
import io.barrel.p2p.metrics.NodeStatistics;
import io.barrel.p2p.metrics.P2pMetrics;
import io.barrel.p2p.metrics.SharedLimit;
import io.barrel.p2p.path.Paths;
import io.barrel.p2p.path.PathsClient;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.revocation.RevocationsClient;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.RosterClient;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.scope.NameConflict;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.security.AuthStatistics;
import io.barrel.p2p.security.AuthStatus;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.KeyRotationClient;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.security.TrustStoreClient;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.service.ServiceRegistryClient;
import io.barrel.p2p.shard.Sharding;
import io.barrel.p2p.store.StoreStatus;
import io.barrel.p2p.store.Synchronization;
import io.barrel.p2p.store.SynchronizationClient;
import io.barrel.p2p.stream.StreamAcceptor;
import io.barrel.p2p.stream.StreamConfig;
import io.barrel.p2p.stream.Streams;
import io.barrel.p2p.stream.StreamsClient;
import io.barrel.p2p.transport.Connection;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A member of a peer-to-peer cluster. Safe for use by any thread. It may be started again after {@link #stop}; its
 * parts, subscriptions and counts stay.
 */
public final class BarrelP2p implements AutoCloseable {

    /** Less than the 30 s that Kubernetes gives a pod to stop by default. */
    private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(20);

    private final BarrelP2pConfig config;
    private final NodeRuntime runtime;
    private final List<Consumer<? super NodeEvent>> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<? super PeerAddress>> addressListeners = new CopyOnWriteArrayList<>();
    private final NodeStatistics statistics = new NodeStatistics();
    private final AuthStatistics authStatistics = new AuthStatistics();
    private final NotRunning notRunning = new NotRunning(LoggerFactory.getLogger(BarrelP2p.class), this::problem);
    private final Subscribers subscribers;
    private final Handlers handlers = new Handlers();
    private final Membership membership;
    private final Gossip gossip;
    private final Messaging messaging;
    private final ServiceRegistryClient services;
    private final NeighboursClient neighbours;
    private final RosterClient roster;
    private final TrustStore trustStore = new TrustStoreClient(() -> require().trustStore());
    private final RevocationsClient revocations;
    private final KeyRotation keyRotation =
            new KeyRotationClient(() -> require().keyRotation());
    private final PartClients clients;
    private final Paths paths = new PathsClient(this::running);
    private final StreamAcceptor acceptor = new StreamAcceptor(this::running);
    private final Streams streams;
    private final StoreStatus store = new StoreStatus();
    private final SynchronizationClient synchronization;
    private final Backups backups;
    private final Memory memory;
    private final MeterBinder metrics;

    /** Kept as it is returned, so that reads allocate nothing. */
    private volatile Optional<NodeEngine> engine = Optional.empty();

    private final RestartLimit restarts = new RestartLimit();

    /** That of the latest start that succeeded. */
    private volatile @Nullable Supervisor supervisor;

    private BarrelP2p(BarrelP2pConfig config, NodeRuntime runtime) {
        this.config = config;
        this.runtime = runtime;
        MemoryConfig shares = MemoryConfig.of(config.parts());
        this.memory = Memory.ofHeap(shares.heapPercent(), shares.dataPercent());
        this.synchronization = new SynchronizationClient(this::running, notRunning, runtime.clock(), runtime::await);
        this.backups = new BackupsClient(this::running, synchronization, notRunning, config.dataDir(), runtime.clock());
        this.subscribers =
                new Subscribers(config.gossip(), statistics.gossipDropped(), runtime.clock()::millis, memory.heard());
        this.membership = new MembershipClient<>(
                this::running,
                config.membership(),
                contact -> ContactSpec.parse(contact, config.listenPort()),
                notRunning);
        this.gossip = new GossipClient(this::running, config.gossip(), subscribers, notRunning);
        this.messaging = new MessagingClient(this::running, config.messaging(), handlers, notRunning);
        this.services = new ServiceRegistryClient(
                this::running, messaging, handlers, runtime.random(), notRunning, System::nanoTime, Handling::onBehalf);
        listeners.add(services::onEvent);
        this.neighbours = new NeighboursClient(membership, gossip, messaging);
        neighbours.answer(handlers);
        this.roster = new RosterClient(() -> running().map(NodeEngine::roster), notRunning);
        this.revocations = new RevocationsClient(
                () -> running().map(NodeEngine::revocations),
                () -> running().map(NodeEngine::revocationsInForce).orElse(0),
                notRunning);
        this.clients = new PartClients(
                this::running, membership, messaging, roster, handlers, notRunning, runtime.clock(), scope());
        this.streams = new StreamsClient(
                this::running,
                messaging,
                config.part(StreamConfig.class).orElse(StreamConfig.DEFAULT),
                notRunning,
                acceptor,
                runtime.clock().millis() << 20);
        acceptor.answer(handlers);
        // None of the parts is a MeterBinder itself: Spring Boot would bind its bean a second time.
        List<MeterBinder> meters = List.of(
                new P2pMetrics(
                        statistics,
                        authStatistics,
                        Stream.of(NodeState.values()).map(NodeState::word).toList(),
                        () -> node().map(NodeInfo::state)
                                .orElse(NodeState.STOPPED)
                                .word(),
                        membership::views,
                        this::connections,
                        this::transport,
                        this::authentication,
                        runtime.clock()),
                roster::bindTo,
                revocations::bindTo,
                clients::bindTo,
                store::bindTo,
                synchronization::bindTo,
                registry -> memory.bindTo(registry, () -> gossip.status().cachedBytes()),
                registry -> SharedLimit.bindTo(
                        registry,
                        limit -> running().map(node -> node.fullness(limit)).orElse(0.0)));
        this.metrics = registry -> {
            try {
                meters.forEach(part -> part.bindTo(registry));
            } catch (LinkageError e) {
                throw new LinkageProblem(e).toStartException();
            }
        };
    }

    /**
     * Creates a node with that configuration, without starting it: no file is touched and no port is opened.
     *
     * @throws NodeStartException if a library is missing or incompatible
     */
    public static BarrelP2p create(BarrelP2pConfig config) {
        return create(config, new QuicRuntime());
    }

    /**
     * As {@link #create(BarrelP2pConfig)}, with the network, threads, time and randomness of {@code runtime}. For test
     * kits.
     */
    public static BarrelP2p create(BarrelP2pConfig config, NodeRuntime runtime) {
        try {
            return new BarrelP2p(config, runtime);
        } catch (LinkageError e) {
            throw new LinkageProblem(e).toStartException();
        }
    }

    /**
     * Starts the node: locks the data directory, loads or creates its keys, binds the port. It joins the cluster in the
     * background. Returns at once if it runs already. Blocks for the time of some disk writes.
     *
     * @throws NodeStartException if it cannot start; nothing stays open
     * @throws io.barrel.p2p.error.InvalidConfigurationException if a contact cannot be read
     */
    public synchronized void start() {
        if (engine.isPresent()) {
            return;
        }
        Supervisor next = new Supervisor(this, restarts);
        try {
            engine = Optional.of(new NodeAssembly(
                            config,
                            runtime,
                            listeners,
                            addressListeners,
                            statistics,
                            authStatistics,
                            memory,
                            subscribers,
                            handlers,
                            clients,
                            acceptor,
                            store,
                            next)
                    .start());
            services.started();
            clients.started();
            supervisor = next;
        } catch (RuntimeException | Error e) {
            next.close();
            // It may run already, but without some of what the application has registered.
            new Ending().step(() -> stop(Duration.ZERO));
            Optional<LinkageProblem> linkage =
                    e instanceof NodeStartException ? Optional.empty() : LinkageProblem.in(e);
            if (linkage.isPresent()) {
                throw linkage.get().toStartException();
            }
            throw e;
        }
    }

    /** As {@link #stop(Duration)}, with 20 s for the hand-over. */
    public void stop() {
        stop(HAND_OVER_TIMEOUT);
    }

    /**
     * Leaves the overlay if it has not left yet, and takes no more writes. Then it hands its maps, reminders and jobs over
     * to a member that stays, and logs a warning if that fails. Then it closes every link and releases port and data
     * directory. Blocks for the hand-over, which takes milliseconds if a neighbour has the same entries, and about two seconds
     * at most. Partitions that it still has get {@link io.barrel.p2p.shard.ShardListener#lost} first. Does nothing if the node does not run.
     *
     * @param handOverTimeout how long the hand-over may take, at most a day; zero for none
     * @throws IllegalArgumentException if the timeout is out of bounds
     */
    public synchronized void stop(Duration handOverTimeout) {
        if (handOverTimeout.isNegative() || handOverTimeout.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("handOverTimeout must be from 0 to 1 day, not " + handOverTimeout);
        }
        NodeEngine running = engine.orElse(null);
        if (running != null) {
            Supervisor watching = supervisor;
            if (watching != null) {
                watching.close();
            }
            try {
                Ending ending = new Ending();
                ending.step(() -> clients.stopping(running));
                ending.step(() -> running.stop(handOverTimeout));
                ending.end();
            } finally {
                notRunning.stopped();
                clients.ended();
                engine = Optional.empty();
                clients.stopped();
                services.stopped();
            }
        }
    }

    /** Whether the node runs, and has not been stopped since the start that created this supervisor. */
    boolean isRunOf(Supervisor of) {
        return engine.isPresent() && of.equals(supervisor);
    }

    /** Whether the node runs, but has left the overlay. */
    boolean hasLeft() {
        return running().filter(NodeEngine::hasLeft).isPresent();
    }

    /**
     * The unexpected error that has stopped this node; empty if there was none since its latest start.
     *
     * <p>After such an error in its own work, a node stops as by {@code stop(Duration.ZERO)}: pending futures fail, and other nodes take over its
     * leaderships, jobs and shards. It restarts by itself unless the failure {@linkplain NodeFailure#isPermanent is permanent}. What the application's
     * listeners and handlers throw is no such error, nor is what a peer's input causes, unless it is a {@link LinkageError} or a lack of memory.
     */
    public Optional<NodeFailure> failure() {
        Supervisor latest = supervisor;
        return latest == null ? Optional.empty() : latest.failure();
    }

    /** As {@link #stop}. */
    @Override
    public void close() {
        stop();
    }

    /** The running node; empty while stopped. */
    public Optional<NodeInfo> node() {
        return running().map(NodeEngine::info);
    }

    /** The overlay. The same object over restarts. */
    public Membership membership() {
        return membership;
    }

    /** Broadcasts. The same object over restarts; subscriptions stay. */
    public Gossip gossip() {
        return gossip;
    }

    /** Messages to any member. The same object over restarts; handlers stay. */
    public Messaging messaging() {
        return messaging;
    }

    /** Services by name. The same object over restarts; registrations stay. */
    public ServiceRegistry services() {
        return services;
    }

    /** The members of the cluster, and which of them are alive. The same object over restarts; empty while stopped. */
    public Roster roster() {
        return roster;
    }

    /** Whom the names of this node's jobs, elections, shards, locks and caches belong to. */
    public Scope scope() {
        return config.part(Scope.class).orElse(Scope.NONE);
    }

    /** The names that this node shares with another application for want of a {@link #scope}; at most 100. */
    public List<NameConflict> nameConflicts() {
        return clients.conflicts.list();
    }

    /** Elections, for what only one node should do. The same object over restarts; candidacies stay. */
    public LeaderElection leaders() {
        return clients.leaders;
    }

    /** For {@link InternalApi}. */
    Locks locks() {
        return clients.locks;
    }

    /** Work that is divided among nodes. The same object over restarts; groups stay. */
    public Sharding shards() {
        return clients.shards;
    }

    /** Jobs that run at their times, each on one node. The same object over restarts; jobs stay. */
    public Schedules schedules() {
        return clients.schedules;
    }

    /** What is to happen later, on one node that can do it. The same object over restarts; handlers stay. */
    public Reminders reminders() {
        return clients.reminders;
    }

    /** Maps that every node has and may write. The same object over restarts; listeners stay. */
    public ReplicatedMaps maps() {
        return clients.maps;
    }

    /** Whether this node can write jobs, reminders and maps to its disk. The same object over restarts. */
    public StoreStatus store() {
        return store;
    }

    /** Backups of the store, and export and import of maps and reminders. The same object over restarts. */
    public Backups backups() {
        return backups;
    }

    /** Whether this node has the maps, reminders and jobs of its cluster. The same object over restarts. */
    public Synchronization synchronization() {
        return synchronization;
    }

    /** Evictions from the caches of all nodes. The same object over restarts; caches stay. */
    public Evictions evictions() {
        return clients.evictions;
    }

    /**
     * Hands over to other nodes what only one node does, because this node is about to stop. It begins no more jobs and
     * waits for those that run. Then it gives up its shards and what it leads, when the application has finished its
     * work there. {@link #stop} does not wait for any of it.
     *
     * @return completes when all is handed over; at once if the node does not run
     */
    public CompletionStage<Void> retire() {
        return clients.retire();
    }

    /**
     * As {@link #retire()}, within a bound. When it expires, partitions that were not released get {@link
     * io.barrel.p2p.shard.ShardListener#lost}. They are handed over when those calls have returned, or after a second.
     *
     * @param timeout 0 to a day
     * @return completes when all is handed over; fails with a {@link java.util.concurrent.TimeoutException} at most a
     *     second after the timeout
     * @throws IllegalArgumentException if the timeout is out of bounds
     */
    public CompletionStage<Void> retire(Duration timeout) {
        if (timeout.isNegative() || timeout.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("timeout must be from 0 to 1 day, not " + timeout);
        }
        return clients.retire(timeout);
    }

    /**
     * Asks a member, which may be this node, for its current active view. Opens a link to it if there is none.
     *
     * @param timeout how long to wait, 1 ms to {@link Messaging#MAX_TIMEOUT}
     * @return completes with the peers in that view; fails with {@link io.barrel.p2p.messaging.MessagingException},
     *     with {@code NO_HANDLER} if the member runs an older version, or with {@link
     *     io.barrel.p2p.wire.MalformedInputException} if the reply cannot be read
     */
    public CompletionStage<List<Neighbour>> neighbours(NodeId member, Duration timeout) {
        return neighbours.ask(member, timeout);
    }

    /** As {@link Membership#leave}. */
    public CompletionStage<Views> leave() {
        return membership.leave();
    }

    /**
     * The trust store: the pinned keys of peers. The same object over restarts; throws {@link IllegalStateException}
     * while stopped.
     */
    public TrustStore trustStore() {
        return trustStore;
    }

    /** Bars nodes from the cluster. The same object over restarts. */
    public Revocations revocations() {
        return revocations;
    }

    /**
     * Rotation of this node's keys. The same object over restarts; throws {@link IllegalStateException} while stopped.
     */
    public KeyRotation keyRotation() {
        return keyRotation;
    }

    /** Settings, keys and counts of authentication; empty while stopped. */
    public Optional<AuthStatus> authentication() {
        return running().map(NodeEngine::authentication);
    }

    /** The links that are up, newest first; empty while stopped. */
    public List<Connection> connections() {
        return running().map(NodeEngine::connections).orElse(List.of());
    }

    /** How far away the linked nodes are, and how much of what is sent gets through. The same object over restarts. */
    public Paths paths() {
        return paths;
    }

    /** Streams of bytes to and from any member. The same object over restarts; handlers stay. */
    public Streams streams() {
        return streams;
    }

    /** Counts of the transport since the start. */
    public TransportStatistics transport() {
        return running().map(NodeEngine::transport).orElse(TransportStatistics.NONE);
    }

    /** As {@link #subscribe(Class, Consumer)}, for events of membership, services, keys and trust. */
    public Subscription subscribe(Consumer<? super P2pEvent> listener) {
        return subscribe(P2pEvent.class, listener);
    }

    /**
     * Calls a listener for every event of a type, in order, on the dispatcher's thread. A listener that throws is
     * logged; one that is slow delays the others, and when more than 4,096 events wait the newest are dropped and
     * counted.
     *
     * @param type one type of event, {@link P2pEvent}, or {@link NodeEvent} for all events
     */
    public <E extends NodeEvent> Subscription subscribe(Class<E> type, Consumer<? super E> listener) {
        Consumer<NodeEvent> chosen = event -> {
            if (type.isInstance(event)) {
                listener.accept(type.cast(event));
            }
        };
        listeners.add(chosen);
        return () -> listeners.remove(chosen);
    }

    /**
     * Calls a listener with the new address whenever the address that this node advertises changes while it runs: its
     * host got another one, or peers see the node at another one. A configured address does not change. The listener is
     * called on the thread of events, in order with them.
     */
    public Subscription onAddressChange(Consumer<? super PeerAddress> listener) {
        addressListeners.add(listener);
        return () -> addressListeners.remove(listener);
    }

    /**
     * The meters of this node (docs/reference/metrics.md), to be bound to any registry. The same object over restarts.
     */
    public MeterBinder metrics() {
        return metrics;
    }

    private Optional<String> problem() {
        return failure().map(NodeFailure::problem);
    }

    private Optional<NodeEngine> running() {
        return engine;
    }

    private NodeEngine require() {
        return running().orElseThrow(() -> new IllegalStateException(notRunning.cannot("use keys and pins")));
    }
}
