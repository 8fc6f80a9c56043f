package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.gossip.GossipStatus;
import io.barrel.p2p.internal.base.clock.NodeClock;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.client.MembershipPort;
import io.barrel.p2p.internal.client.MessagingPort;
import io.barrel.p2p.internal.client.PathPort;
import io.barrel.p2p.internal.client.ServicePort;
import io.barrel.p2p.internal.client.backup.BackupPort;
import io.barrel.p2p.internal.client.gossip.GossipPort;
import io.barrel.p2p.internal.client.keyed.KeyedPort;
import io.barrel.p2p.internal.client.lease.LeasePort;
import io.barrel.p2p.internal.client.lock.LockPort;
import io.barrel.p2p.internal.client.stream.StreamPort;
import io.barrel.p2p.internal.io.disk.MembersFile;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.StartStatus;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.DurableState;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.swim.RosterView;
import io.barrel.p2p.internal.runtime.access.AdmissionController;
import io.barrel.p2p.internal.runtime.access.AuthenticationFailures;
import io.barrel.p2p.internal.runtime.access.NodeAuthenticator;
import io.barrel.p2p.internal.runtime.access.RevocationManager;
import io.barrel.p2p.internal.runtime.delivery.BroadcastForwarder;
import io.barrel.p2p.internal.runtime.delivery.BroadcastQueue;
import io.barrel.p2p.internal.runtime.delivery.KeyedCalls;
import io.barrel.p2p.internal.runtime.join.ContactResults;
import io.barrel.p2p.internal.runtime.join.ReadyName;
import io.barrel.p2p.internal.runtime.join.ReadyPodMonitor;
import io.barrel.p2p.internal.runtime.link.LinkMigrations;
import io.barrel.p2p.internal.runtime.link.LinkPathQuery;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.loop.ShutdownSteps;
import io.barrel.p2p.internal.runtime.metrics.SharedLimit;
import io.barrel.p2p.internal.runtime.storage.ContainerDirectory;
import io.barrel.p2p.internal.runtime.storage.Durability;
import io.barrel.p2p.internal.runtime.storage.StoreProblems;
import io.barrel.p2p.internal.runtime.storage.StoreWriter;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.security.AuthStatus;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.transport.Connection;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A running node. Any thread may read its state; everything else is done on the loop. An engine runs once: after a stop
 * it cannot be started again.
 */
public final class NodeEngine
        implements BackupPort, GossipPort, MembershipPort, ServicePort, LeasePort, LockPort, PathPort, KeyedPort {

    /** The timeout of each stop step, in milliseconds. Leaving gets twice that, and is awaited for three times that. */
    static final long GRACE_MILLIS = 500;

    /** How long a stop waits for successors to take the buckets of rate limits, in milliseconds. */
    private static final long SUCCESSOR_MILLIS = 8_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.engine.NodeEngine");

    private final NodeContext context;
    private final RevocationManager revocationManager;
    private final LocalIncarnation incarnations;

    private final NodeDriver driver;
    private final Optional<MessagingPort> messaging;
    private final NodeAuthenticator authenticator;
    private final NodeMaintenance maintenance;
    private final BroadcastQueue broadcasts;
    private final KeyedCalls keyedCalls;
    private final ShutdownSteps shutdown = new ShutdownSteps();
    private final JoinLeaveRequests joinLeave;
    private final LinkPathQuery paths;
    private final LinkMigrations migrations;
    private final StoreWriter store;
    private final @Nullable ContainerDirectory containerDirectory;
    private final Durability durability;
    private final SyncDriver sync;
    private final Optional<ReadyPodMonitor> readyPods;
    private volatile boolean isStopping;

    /** Wires the components of a node, without starting it. */
    public NodeEngine(NodeContext context) {
        this.context = context;
        this.containerDirectory =
                context.shared.options(ContainerDirectory.class).orElse(null);
        NodeId self = context.self().node();
        Loop loop = context.loop;
        LoopCallQueue requests = context.requests;
        NodeExecutors threads = context.threads;
        this.store = new StoreWriter(
                context.store.store(),
                context::prepareWrite,
                context.store.status(),
                new StoreProblems(context.problems, context.store.status(), context.data.path()),
                threads.store,
                loop,
                requests,
                this::feed,
                context.shared.memory.changes().max());
        this.durability = context.durability(store, this::wallMillis, this::feed);

        this.sync =
                new SyncDriver(context, store, durability, this::feed, () -> DurableStates.of(this), this::isCutOff);
        this.revocationManager = new RevocationManager(
                context.revocations,
                context.revocationFile,
                context.trust,
                context.keys::identity,
                context.runtime.clock(),
                threads.disk,
                requests,
                this::feed,
                context.problems);
        this.incarnations = new LocalIncarnation(context, () -> requests.post(() -> feed(new NodeInput.SeekContact())));
        this.driver = new NodeDriver(context, durability, sync, revocationManager, incarnations, this::clockSet);
        this.readyPods = context.shared
                .options(ReadyName.class)
                .map(name -> new ReadyPodMonitor(
                        name,
                        new ReadyPodMonitor.Ports(
                                loop,
                                threads.discovery,
                                context.discovery,
                                () -> context.self().address(),
                                driver::startStatus,
                                driver::isRefused,
                                driver.roster(),
                                () -> DurableStates.of(this),
                                state -> durability.reconciled(state, () -> {}),
                                this::feed)));
        this.messaging = Optional.of(driver.messages());
        this.keyedCalls = new KeyedCalls(requests, driver.messages(), context.shared.memory);
        this.maintenance = new NodeMaintenance(context, driver);
        this.joinLeave = new JoinLeaveRequests(self, driver, maintenance.announcement(), requests);
        this.paths = new LinkPathQuery(driver.links(), loop, requests);
        this.migrations = new LinkMigrations(driver.links(), requests, context.shared.statistics);
        this.broadcasts = new BroadcastQueue(
                self,
                loop,
                requests,
                driver::isCongested,
                this::feed,
                context.shared.memory.sent(),
                context.shared.failures);
        AuthenticationFailures authFailures =
                new AuthenticationFailures(context.config.auth(), loop::now, this::onDialRefused);
        context.problems.check(authFailures::problems);
        this.authenticator = new NodeAuthenticator(
                context.handshakes,
                context.trust,
                driver.roster(),
                context.shared.authStatistics,
                driver::isStale,
                new AdmissionController(
                        context.config.admission(),
                        context.config.auth().handshakeTimeout().toMillis() / 2,
                        loop,
                        threads.admission,
                        context.problems),
                driver.registry(),
                loop,
                threads.disk,
                context.events::publish,
                driver.clocks(),
                authFailures,
                context.problems);
    }

    /** Restores the replicas from the store, opens the transport, and begins to join. */
    public void start() {
        Consumer<NodeInput> inputs = input -> Tasks.executeOrDrop(context.loop, () -> feed(input));
        context.directoryOwner.start(inputs, context.threads.disk, context.problems);
        context.tableOwner.start(inputs, context.problems);
        store.restore(context.store.takeContent());
        store.watchDisk(context.problems);
        context.problems.check(() -> context.deletion.run().stream().map(StoreProblems::failing));
        context.threads.disk.start(context.problems, () -> 0, () -> {});
        readyPods.ifPresent(monitor -> {
            monitor.start();
            context.problems.check(monitor::problems);
        });
        context.bound.opener().open(authenticator, driver.listener());
        Peer self = context.self();
        log.atInfo()
                .addKeyValue("node", self.node())
                .addKeyValue("incarnation", context.incarnation.get())
                .log("{} started; others reach it at {} (UDP)", self.node(), self.address());
        maintenance.start(driver::start);
        new ProblemPoller(context).schedule();
    }

    /** The current views. */
    @Override
    public Views views() {
        return driver.publisher().views();
    }

    /** The current state of the node. */
    public NodeInfo info() {
        NodeSnapshot state = driver.publisher().state();
        return new NodeInfo(
                context.self(),
                state.node(),
                driver.publisher().wallTime(state.since()),
                context.incarnation.get(),
                context.keys.identity().publicKey().fingerprint(),
                Version.current(),
                incarnations.startedAt(),
                context.data.path(),
                driver.publisher().attempts(),
                driver.publisher().isCatchingUp(),
                state.departed(),
                context.transport.quicCodec().orElse(null));
    }

    /** Whether its cluster accepts the node. */
    public JoinStatus joinStatus() {
        return driver.joinStatus();
    }

    /** Whether the node must not use its stored data, which belongs to another cookie. Known from the start. */
    public boolean hasForeignData() {
        return context.directoryOwner.hasForeignData() || context.tableOwner.hasForeignData();
    }

    /** Whether other nodes keep this one out of their cluster, even if it has been synchronized without them. */
    public boolean isRefused() {
        return driver.isRefused();
    }

    /** How far the node is with its start. */
    public StartStatus startStatus() {
        return driver.startStatus();
    }

    /** Empty unless the node has a DNS name for the ready pods. */
    public Optional<ReadyPodMonitor> readyPods() {
        return readyPods;
    }

    @Override
    public boolean defersWork() {
        return driver.defersWork();
    }

    /** Whether the node's repair work backs off, as of its last timer. */
    public boolean isBackingOff() {
        return driver.isBackingOff();
    }

    /** How long the node has been in its current state. */
    public Duration timeInState() {
        return Duration.ofMillis(now() - driver.publisher().state().since());
    }

    /** The results of the contacts tried last. */
    public ContactResults contactResults() {
        return driver.contacts().attempts();
    }

    /** The discovery backends whose last call failed. */
    public Stream<Problem> discoveryProblems() {
        return context.discovery.problems();
    }

    /** The current links, newest first. */
    public List<Connection> connections() {
        return driver.publisher().state().connections();
    }

    @Override
    public CompletableFuture<List<PeerPath>> paths(Predicate<NodeId> filter) {
        return paths.find(filter);
    }

    @Override
    public CompletableFuture<PeerPath> migrate(NodeId peer, Duration timeout) {
        return migrations.migrate(peer, timeout);
    }

    /** Counts of the transport. */
    public TransportStatistics transport() {
        return context.transport.statistics();
    }

    /** The current state of authentication. */
    public AuthStatus authentication() {
        return context.shared.authStatistics.status(context.config.auth(), context.trust.size(), context.keys);
    }

    /** Publishes a broadcast; see {@link io.barrel.p2p.gossip.Gossip#publish}. The caller leaves the payload alone. */
    @Override
    public CompletionStage<Void> publish(String topic, ByteBuffer payload, Map<String, String> context) {
        return broadcasts.add(new NodeInput.Publish(topic, payload, context));
    }

    /** Broadcasts of nodes that have left. */
    public BroadcastForwarder forwarder() {
        return driver.forwarder();
    }

    /** Messages of the application; never empty. The same object each time, so that sending does not allocate one. */
    public Optional<MessagingPort> messaging() {
        return messaging;
    }

    /** Utilization of a limit, from 0 to 1. */
    public double utilization(SharedLimit limit) {
        return switch (limit) {
            case MESSAGES -> driver.messages().utilization();
            case QUEUE -> driver.messages().maxQueueUtilization();
            case BROADCASTS -> broadcasts.utilization();
            case CHANGES -> driver.commands().utilization();
        };
    }

    /** The streams with other nodes. */
    public StreamPort streams() {
        return driver.streams();
    }

    @Override
    public CompletableFuture<CommandResult> submit(StateCommand command) {
        if (containerDirectory != null && ContainerDirectory.storesValue(command)) {
            return CompletableFuture.failedFuture(containerDirectory.writeFailure());
        }
        return driver.commands().submit(command);
    }

    @Override
    public <P extends ReplicatedState> P state(String name, Class<P> type) {
        return driver.state(name, type);
    }

    @Override
    public CompletableFuture<Void> awaitStored(String stateName) {
        return durability.stored(stateName);
    }

    @Override
    public boolean hasSharedStore() {
        return durability.isShared();
    }

    @Override
    public boolean isSplit() {
        return durability.isSplit();
    }

    @Override
    public boolean mayBeSplit() {
        return isSplit() || roster().count(MemberStatus.ALIVE) <= 1;
    }

    @Override
    public CompletableFuture<Void> reconcile() {
        return CompletableFuture.allOf(DurableStates.of(this).completeNames().stream()
                .map(stateName -> durability.reconciled(stateName, driver.commands()::flush))
                .toArray(CompletableFuture[]::new));
    }

    @Override
    public boolean lacksSharedStore(String stateName) {
        return durability.isShared()
                && !state(stateName, DurableState.class).sync().hasBeenSynchronized();
    }

    @Override
    public CompletableFuture<Void> awaitOnDisk(String stateName) {
        return store.stored(stateName);
    }

    @Override
    public CompletableFuture<Boolean> awaitSynchronized(long timeoutMillis) {
        return sync.awaitSynchronized(timeoutMillis);
    }

    @Override
    public boolean isDisplaced() {
        return joinStatus() == JoinStatus.DISPLACED;
    }

    @Override
    public boolean isPartitioned() {
        NodeInfo info = info();
        return !durability.isShared()
                && switch (info.state()) {
                    case JOINING ->
                        info.departedPeers() == 0
                                && (driver.contacts().known() != 0
                                        || !contactResults().reasons().isEmpty());
                    case ISOLATED -> true;
                    case LEFT -> roster().count(MemberStatus.ALIVE) > 0;
                    default -> false;
                };
    }

    @Override
    public void backup(Path to) {
        store.backup(to);
    }

    @Override
    public void await(CompletableFuture<?> future, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        context.runtime.await(future, timeout);
    }

    private void feed(NodeInput input) {
        driver.feed(input);
    }

    @Override
    public NodeId name() {
        return context.self().node();
    }

    @Override
    public void publishEvent(NodeEvent event) {
        context.events.publish(event);
    }

    @Override
    public boolean isSelf(NodeId node) {
        return context.self().node().equals(node);
    }

    @Override
    public boolean isSuspected(NodeId node) {
        return roster().count(MemberStatus.SUSPECT) > 0
                && roster().member(node)
                        .filter(member -> member.status() == MemberStatus.SUSPECT)
                        .isPresent();
    }

    @Override
    public long rttNanos(NodeId node) {
        return driver.publisher().state().rttNanos(node);
    }

    @Override
    public boolean isJoining() {
        return driver.publisher().state().node() == NodeState.JOINING;
    }

    @Override
    public boolean hasLeft() {
        return driver.publisher().state().node() == NodeState.LEFT;
    }

    @Override
    public void onLoop(Runnable task) {
        context.loop.execute(task);
    }

    @Override
    public long now() {
        return context.loop.now();
    }

    @Override
    public Runnable schedule(long delayMillis, Runnable task) {
        return context.loop.schedule(task, delayMillis)::cancel;
    }

    @Override
    public long wallMillis() {
        return wallTime().toEpochMilli();
    }

    @Override
    public Instant wallTime() {
        Instant wall = context.runtime.clock().instant();
        return wall.minusMillis(driver.clock().deviation(wall.toEpochMilli(), now()));
    }

    /** A problem while the node keeps pausing. */
    public Stream<Problem> pauseProblems() {
        return driver.pauses().problems();
    }

    @Override
    public boolean isTimeInDoubt() {
        return driver.clock().isTimeInDoubt(now());
    }

    @Override
    public NodeClock.Status clockStatus() {
        return driver.clock().status();
    }

    @Override
    public void onTimeSkipped(long millis) {
        driver.clock().skip(millis);
    }

    @Override
    public boolean isCatchingUp() {
        return driver.publisher().isCatchingUp();
    }

    @Override
    public <T> CompletableFuture<T> awaitable(CompletableFuture<T> future) {
        return context.loop.awaitable(future);
    }

    @Override
    public boolean canWait() {
        return context.loop.canWait();
    }

    /** The current broadcast tree. */
    @Override
    public GossipStatus gossip() {
        return driver.publisher().gossip();
    }

    @Override
    public boolean mayHaveUnmetMembers() {
        Duration timeout =
                context.settings.options(StartConfig.class, StartConfig.DEFAULT).bootstrapTimeout();
        return startStatus().mayMissRunningMembers()
                && roster().countPresent() <= 1
                && timeInState().compareTo(timeout) < 0;
    }

    @Override
    public void post(Runnable task) {
        context.requests.post(task);
    }

    @Override
    public <T> CompletableFuture<T> call(int size, Consumer<Call<T>> begin, Function<String, Exception> failure) {
        return keyedCalls.call(size, begin, failure);
    }

    @Override
    public void send(NodeId to, String address, ByteBuffer payload, Consumer<Boolean> outcome) {
        keyedCalls.send(to, address, payload, outcome);
    }

    @Override
    public RosterView roster() {
        return driver.roster();
    }

    /** The revocations. */
    public RevocationManager revocations() {
        return revocationManager;
    }

    /** How many revocations are in force. */
    public int revocationsInForce() {
        return context.revocations.inForce();
    }

    /** The pins. An operator adds one through {@link RevocationManager#pin}. */
    public TrustStore trustStore() {
        return context.trust;
    }

    /** Rotation of the keys. */
    public KeyRotation keyRotation() {
        return context.keys;
    }

    /** Joins through a contact. Fails at once while 64 joins and leaves are in flight. */
    @Override
    public CompletionStage<Views> join(ContactSpec contact) {
        return joinLeave.join(contact);
    }

    @Override
    public void expectJoinAtNextStart() { // A call that only undoes a leave is not repeated.
        if (info().state() != NodeState.LEFT) {
            context.joinsManually = true;
            Tasks.executeOrDrop(context.threads.disk, new MembersFile(context.data)::markManualJoin);
        }
    }

    /** Leaves the overlay and withdraws the endpoint that discovery published. */
    @Override
    public CompletionStage<Views> leave() {
        // At once, because a stop may follow before the node has left.
        if (!isStopping) {
            context.requests.post(() -> feed(new NodeInput.Departing()));
        }
        // A copy, because a stage that the caller has completed skips its step.
        return context.requests.awaitable(broadcasts
                .whenDrained()
                .thenCompose(done -> joinLeave.leave(2 * GRACE_MILLIS))
                .copy());
    }

    private void onDialRefused(NodeId caller) {
        if (!startStatus().isInService()) {
            context.requests.post(() -> feed(new NodeInput.DialRefused(caller)));
        }
    }

    private boolean isCutOff() {
        return driver.contacts().isCutOff();
    }

    private void clockSet() {
        maintenance.onClockCorrected();
    }

    /** The stop begins. A leave is a part of it from now on, so the next start waits for the present members. */
    public void beginStop() {
        isStopping = true;
    }

    /**
     * Leaves, hands the durable state over, and closes everything. Blocks for the hand-over and about five seconds at
     * most.
     *
     * @param handOverTimeout how long the hand-over may take; zero for none
     */
    public void stop(Duration handOverTimeout) {
        shutdown.step(() -> {
            if (!hasLeft()) {
                awaitLeave();
            }
        });
        shutdown.step(() -> awaitSuccessors(handOverTimeout));
        if (!handOverTimeout.isZero()) {
            shutdown.step(() -> sync.handOver(handOverTimeout, driver.commands()::flush, context.runtime));
            shutdown.step(this::awaitDisk);
        }
        shutdown.step(this::awaitForwarding);
        shutdown.step(maintenance::stop);
        shutdown.step(this::failPendingCalls);
        shutdown.step(() -> context.transport.close(CloseReason.SHUTDOWN, GRACE_MILLIS));
        // Those that were added meanwhile.
        shutdown.step(context.requests::close);
        shutdown.step(() -> store.close(GRACE_MILLIS));
        shutdown.step(() -> durability.close(GRACE_MILLIS));
        shutdown.step(context.threads.sharedStore::shutdown);
        context.threads.shutdown(
                shutdown,
                GRACE_MILLIS,
                context.capabilities::onGraceExpired,
                () -> context.completions.finish(GRACE_MILLIS));
        shutdown.step(() -> context.events.close(GRACE_MILLIS));
        shutdown.step(context.data::close);
        shutdown.step(context.problems::endRun);
        shutdown.throwIfFailed();
        NodeId self = context.self().node();
        log.atInfo().addKeyValue("node", self).log("{} stopped", self);
    }

    private void awaitSuccessors(Duration handOverTimeout) {
        long millis = Math.max(GRACE_MILLIS, Math.min(handOverTimeout.toMillis() / 2, SUCCESSOR_MILLIS));
        CompletableFuture<Void> taken = context.capabilities.onLeft(millis);
        if (!taken.isDone()) {
            await(taken, millis, Level.DEBUG, "Stopping before all peers know of it");
        }
    }

    /** Without a peer, the hand-over ends at once. The last writes would then fail, although they reach the disk. */
    private void awaitDisk() {
        CompletableFuture<?>[] stored =
                DurableStates.NAMES.stream().map(store::stored).toArray(CompletableFuture[]::new);
        await(CompletableFuture.allOf(stored), GRACE_MILLIS, Level.DEBUG, "The last writes are not confirmed");
    }

    private void awaitForwarding() {
        CompletableFuture<Void> forwarded =
                broadcasts.whenDrained().thenCompose(done -> forwarder().whenDone());
        await(forwarded, 2 * GRACE_MILLIS, Level.DEBUG, "Stopping before all broadcasts are forwarded");
    }

    private void failPendingCalls() {
        context.requests.post(() -> {
            // First, because messages know whether they may have been handled.
            driver.feed(new ExchangeInput.Stop());
            driver.streams().stop();
            context.requests.close();
        });
    }

    /** Broadcasts that wait for a slow link must not use up the time of the leave. */
    private void awaitLeave() {
        await(broadcasts.whenDrained(), 3 * GRACE_MILLIS, Level.DEBUG, "Leaving before all broadcasts are sent");
        String timedOut = "The graceful leave timed out; peers will see this node as down";
        await(joinLeave.leave(2 * GRACE_MILLIS), 3 * GRACE_MILLIS, Level.WARN, timedOut);
    }

    private void await(CompletableFuture<?> step, long millis, Level level, String ifFailed) {
        try {
            context.runtime.await(step, Duration.ofMillis(millis));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            log.atLevel(level).addKeyValue("node", context.self().node()).log("{} ({})", ifFailed, e.toString());
        }
    }
}
