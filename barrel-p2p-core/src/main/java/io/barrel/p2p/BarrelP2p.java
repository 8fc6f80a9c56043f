package io.barrel.p2p;

import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.base.error.LinkageProblem;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.InternalSubscriber;
import io.barrel.p2p.internal.client.keyed.BucketsClient;
import io.barrel.p2p.internal.client.keyed.LocksClient;
import io.barrel.p2p.internal.client.lock.Locks;
import io.barrel.p2p.internal.node.DataUse;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.StartStatus;
import io.barrel.p2p.internal.runtime.Capabilities;
import io.barrel.p2p.internal.runtime.NameCheck;
import io.barrel.p2p.internal.runtime.NodeLifecycle;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import io.barrel.p2p.internal.runtime.engine.NodeContext;
import io.barrel.p2p.internal.runtime.engine.NodeEngine;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.internal.runtime.engine.SharedState;
import io.barrel.p2p.internal.runtime.join.ReadyPodMonitor;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.lock.DistributedLocks;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.path.Paths;
import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.scope.NameConflict;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.security.AuthStatus;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.shard.Sharding;
import io.barrel.p2p.store.StoreStatus;
import io.barrel.p2p.store.Synchronization;
import io.barrel.p2p.stream.Streams;
import io.barrel.p2p.transport.Connection;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * A member of a peer-to-peer cluster. Thread-safe. It may be started again after {@link #stop}; its components,
 * subscriptions and counters are kept.
 */
public final class BarrelP2p implements AutoCloseable {

    /** Less than the 30 s that Kubernetes gives a pod to stop by default. */
    private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(20);

    private final SharedState shared;
    private final NodeLifecycle lifecycle;
    private final Capabilities capabilities;
    private final MeterBinder metrics;

    private BarrelP2p(BarrelP2pConfig config, NodeRuntime runtime) {
        this.shared = new SharedState(config, runtime);
        this.lifecycle = new NodeLifecycle(shared, LoggerFactory.getLogger(BarrelP2p.class));
        this.capabilities = lifecycle.capabilities;
        this.metrics = registry -> {
            try {
                capabilities.bindTo(registry);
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
     * As {@link #create(BarrelP2pConfig)}, with the network, threads, time and randomness of {@code runtime}. For the
     * test kit.
     *
     * @hidden
     */
    @InternalApi
    public static BarrelP2p create(BarrelP2pConfig config, NodeRuntime runtime) {
        try {
            return new BarrelP2p(config, runtime);
        } catch (LinkageError e) {
            throw new LinkageProblem(e).toStartException();
        }
    }

    /**
     * The options of that type in its configuration. For the starter.
     *
     * @hidden
     */
    @InternalApi
    public <C extends PartConfig> Optional<C> options(Class<C> type) {
        return shared.options(type);
    }

    /**
     * Starts the node: locks the data directory, loads or creates its keys, binds the port. It joins the cluster in the
     * background. Returns at once if it is already running. Blocks for the time of some disk writes.
     *
     * @throws NodeStartException if it cannot start; nothing stays open
     * @throws io.barrel.p2p.error.InvalidConfigurationException if a contact cannot be read
     */
    public void start() {
        lifecycle.start();
    }

    /** As {@link #stop(Duration)}, with 20 s for the hand-over. */
    public void stop() {
        stop(HAND_OVER_TIMEOUT);
    }

    /**
     * Shuts the node down gracefully. It leaves the cluster if it has not left yet, and accepts no more writes. Then it
     * hands its maps, reminders and jobs over to a member that stays, and logs a warning if that fails. Then it closes
     * every link and releases port and data directory. Blocks for the hand-over, which takes milliseconds if a
     * neighbour has the same entries, and about five seconds at most. Partitions that it still owns get
     * {@link io.barrel.p2p.shard.ShardListener#lost} first. Does nothing if the node is not running.
     *
     * @param handOverTimeout how long the hand-over may take, at most a day; zero for none
     * @throws IllegalArgumentException if the timeout is out of bounds
     */
    public void stop(Duration handOverTimeout) {
        if (handOverTimeout.isNegative() || handOverTimeout.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("handOverTimeout must be from 0 to 1 day, not " + handOverTimeout);
        }
        lifecycle.stop(handOverTimeout);
    }

    /**
     * The unexpected error that has stopped this node; empty if there was none since its latest start.
     *
     * <p>After such an error in its own work, a node stops as by {@code stop(Duration.ZERO)}: pending futures fail, and
     * other nodes take over its leaderships, jobs and shards. It restarts automatically unless the failure {@linkplain
     * NodeFailure#isPermanent is permanent}. Exceptions from the application's listeners and handlers, or caused by a
     * peer's input, do not count as such an error, unless they are a {@link LinkageError} or a lack of memory.
     */
    public Optional<NodeFailure> failure() {
        return lifecycle.failure();
    }

    /** As {@link #stop}. */
    @Override
    public void close() {
        stop();
    }

    /** The running node; empty while stopped. */
    public Optional<NodeInfo> node() {
        return lifecycle.running().map(NodeEngine::info);
    }

    /** The overlay. The same instance across restarts. */
    public Membership membership() {
        return capabilities.membership;
    }

    /** Broadcasts. The same instance across restarts; subscriptions stay. */
    public Gossip gossip() {
        return capabilities.gossip;
    }

    /** Messages to any member. The same instance across restarts; handlers stay. */
    public Messaging messaging() {
        return capabilities.messaging;
    }

    /** Services by name. The same instance across restarts; registrations stay. */
    public ServiceRegistry services() {
        return capabilities.services;
    }

    /**
     * The members of the cluster, and which of them are alive. The same instance across restarts; empty while stopped.
     */
    public Roster roster() {
        return capabilities.roster;
    }

    /** The namespace of this node's jobs, elections, shards, locks and caches. */
    public Scope scope() {
        return shared.options(Scope.class).orElse(Scope.NONE);
    }

    /** The names over which this node is in conflict with another application; at most 100. */
    public List<NameConflict> nameConflicts() {
        return capabilities.conflicts.list();
    }

    /** Leader elections. The same instance across restarts; candidacies stay. */
    public LeaderElection leaders() {
        return capabilities.leaders;
    }

    /**
     * The locks behind the starter's ShedLock provider. The same object over restarts.
     *
     * @hidden
     */
    @InternalApi
    public Locks shedLocks() {
        return capabilities.shedLocks;
    }

    /**
     * Locks by key, in which the node takes part from the first call on. The same instance across restarts, but a stop
     * ends the locks of this node.
     *
     * @since 0.1.0+10
     */
    public DistributedLocks locks() {
        capabilities.locks.enable();
        return capabilities.locks;
    }

    /**
     * As {@link #locks()} without taking part, and with what the starter needs beyond that.
     *
     * @hidden
     */
    @InternalApi
    public LocksClient locksClient() {
        return capabilities.locks;
    }

    /**
     * The buckets behind the starter's rate limits. The same object over restarts.
     *
     * @hidden
     */
    @InternalApi
    public BucketsClient buckets() {
        return capabilities.buckets;
    }

    /**
     * What is wrong with this node. The same object over restarts.
     *
     * @hidden
     */
    @InternalApi
    public Problems problems() {
        return shared.problems;
    }

    /**
     * Deletes the maps, reminders and jobs in the data directory, for the support of tests. Blocks on the disk.
     *
     * @throws NodeStartException if a node runs in that directory
     * @hidden
     */
    @InternalApi
    public void deleteEntries() {
        NodeContext.deleteEntries(shared);
    }

    /**
     * Announces that the node is about to be stopped, so that a {@link #leave} on the way there does not count as a
     * departure for good. Does nothing while stopped.
     *
     * @hidden
     */
    @InternalApi
    public void beginStop() {
        lifecycle.running().ifPresent(NodeEngine::beginStop);
    }

    /**
     * Whether another application had any name of this one first.
     *
     * @hidden
     */
    @InternalApi
    public NameCheck nameCheck() {
        return capabilities.nameCheck;
    }

    /**
     * Whether its cluster accepts the node. A stopped node is searching.
     *
     * @hidden
     */
    @InternalApi
    public JoinStatus joinStatus() {
        return lifecycle.running().map(NodeEngine::joinStatus).orElse(JoinStatus.SEARCHING);
    }

    /**
     * Whether the node must not use its stored data, which belongs to another cookie.
     *
     * @hidden
     */
    @InternalApi
    public boolean hasForeignData() {
        return lifecycle.running().filter(NodeEngine::hasForeignData).isPresent();
    }

    /**
     * Whether other nodes keep this one out of their cluster, even if it has been synchronized without them.
     *
     * @hidden
     */
    @InternalApi
    public boolean isRefused() {
        return lifecycle.running().filter(NodeEngine::isRefused).isPresent();
    }

    /**
     * The monitor of the DNS name for the ready pods; empty if there is none.
     *
     * @hidden
     */
    @InternalApi
    public Optional<ReadyPodMonitor> readyPods() {
        return lifecycle.running().flatMap(NodeEngine::readyPods);
    }

    /**
     * How far the node is with its start.
     *
     * @hidden
     */
    @InternalApi
    public StartStatus startStatus() {
        return lifecycle.running().map(NodeEngine::startStatus).orElse(StartStatus.STARTING);
    }

    /**
     * Declares whether the application uses maps, reminders or jobs, in place of what its calls suggest.
     *
     * @hidden
     */
    @InternalApi
    public void declare(DataUse use) {
        shared.dataUse.set(use);
    }

    private <T> T used(T capability) {
        if (shared.dataUse.get() == DataUse.UNKNOWN) {
            shared.dataUse.compareAndSet(DataUse.UNKNOWN, DataUse.USED);
        }
        return capability;
    }

    /**
     * Takes reports of failed calls and dropped messages.
     *
     * @hidden
     */
    @InternalApi
    public FailureReporter failures() {
        return shared.failures;
    }

    /** Shard groups, which divide work among nodes. The same instance across restarts; groups stay. */
    public Sharding shards() {
        return capabilities.shards;
    }

    /** Scheduled jobs, each run on one node. The same instance across restarts; jobs stay. */
    public Schedules schedules() {
        return used(capabilities.schedules);
    }

    /**
     * Reminders: durable timers with a payload, each fired on one node. The same instance across restarts; handlers
     * stay.
     */
    public Reminders reminders() {
        return used(capabilities.reminders);
    }

    /** Replicated maps, which every node holds and may write. The same instance across restarts; listeners stay. */
    public ReplicatedMaps maps() {
        return used(capabilities.maps);
    }

    /** Whether this node can write jobs, reminders and maps to its disk. The same instance across restarts. */
    public StoreStatus store() {
        return shared.storeStatus;
    }

    /** Backups of the store, and export and import of maps and reminders. The same instance across restarts. */
    public Backups backups() {
        return capabilities.backups;
    }

    /** Whether this node has the maps, reminders and jobs of its cluster. The same instance across restarts. */
    public Synchronization synchronization() {
        return capabilities.synchronization;
    }

    /** Evictions from the caches of all nodes. The same instance across restarts; caches stay. */
    public Evictions evictions() {
        return capabilities.evictions;
    }

    /**
     * Hands jobs, shards and leaderships over to other nodes before a graceful shutdown. The node starts no more jobs
     * and waits for those that are running. Then it gives up its shards and leaderships, when the application has
     * finished its work there. {@link #stop} does not wait for any of it. Cancelling or completing the returned
     * future ends only the caller's wait.
     *
     * @return completes when all is handed over; at once if the node is not running
     */
    public CompletionStage<Void> retire() {
        return capabilities.retire();
    }

    /**
     * As {@link #retire()}, with a timeout. When it expires, partitions that were not released get
     * {@link io.barrel.p2p.shard.ShardListener#lost}. They are handed over when those calls have returned, or after a
     * second.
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
        return capabilities.retire(timeout);
    }

    /**
     * Asks a member, which may be this node, for its current active view. Opens a link to it if there is none.
     *
     * @param timeout how long to wait, 1 ms to {@link Messaging#MAX_TIMEOUT}
     * @return completes with the peers in that view; fails with {@link io.barrel.p2p.messaging.MessagingException},
     *     or with {@link io.barrel.p2p.wire.MalformedInputException} if the reply cannot be read
     */
    public CompletionStage<List<Neighbour>> neighbours(NodeId member, Duration timeout) {
        return capabilities.neighbours.request(member, timeout);
    }

    /** As {@link Membership#leave}. */
    public CompletionStage<Views> leave() {
        return capabilities.membership.leave();
    }

    /**
     * The trust store: the pinned keys of peers. The same instance across restarts; throws
     * {@link IllegalStateException} while stopped.
     */
    public TrustStore trustStore() {
        return capabilities.trustStore;
    }

    /** Revocations, which ban nodes from the cluster. The same instance across restarts. */
    public Revocations revocations() {
        return capabilities.revocations;
    }

    /**
     * Rotation of this node's keys. The same instance across restarts; throws {@link IllegalStateException} while
     * stopped.
     */
    public KeyRotation keyRotation() {
        return capabilities.keyRotation;
    }

    /** Settings, keys and counts of authentication; empty while stopped. */
    public Optional<AuthStatus> authentication() {
        return lifecycle.running().map(NodeEngine::authentication);
    }

    /** The links that are up, newest first; empty while stopped. */
    public List<Connection> connections() {
        return lifecycle.running().map(NodeEngine::connections).orElse(List.of());
    }

    /** Round-trip times and packet loss of the links to other nodes. The same instance across restarts. */
    public Paths paths() {
        return capabilities.paths;
    }

    /** Streams of bytes to and from any member. The same instance across restarts; handlers stay. */
    public Streams streams() {
        return capabilities.streams;
    }

    /** Counts of the transport since the start. */
    public TransportStatistics transport() {
        return lifecycle.running().map(NodeEngine::transport).orElse(TransportStatistics.NONE);
    }

    /** As {@link #subscribe(Class, Consumer)}, for events of membership, services, keys and trust. */
    public Subscription subscribe(Consumer<? super P2pEvent> listener) {
        return subscribe(P2pEvent.class, listener);
    }

    /**
     * Calls a listener for every event of a type, in order, on the dispatcher's thread. An exception from a listener is
     * logged. A slow listener delays the others, and when more than 4,096 events are queued, the newest are dropped and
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
        Consumer<NodeEvent> added =
                listener instanceof InternalSubscriber ? (InternalSubscriber<NodeEvent>) chosen::accept : chosen;
        shared.listeners.add(added);
        return () -> shared.listeners.remove(added);
    }

    /**
     * Calls a listener with the new address whenever the address that this node advertises changes while it runs: its
     * host got another one, or peers see the node at another one. A configured address does not change. The listener is
     * called on the event dispatcher's thread, in order with the events.
     */
    public Subscription onAddressChange(Consumer<? super PeerAddress> listener) {
        shared.addressListeners.add(listener);
        return () -> shared.addressListeners.remove(listener);
    }

    /**
     * The meters of this node (docs/reference/metrics.md), to be bound to any registry. The same instance across
     * restarts.
     */
    public MeterBinder metrics() {
        return metrics;
    }
}
