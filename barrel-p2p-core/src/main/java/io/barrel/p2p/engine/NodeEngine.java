package io.barrel.p2p.engine;

import io.barrel.p2p.access.Admissions;
import io.barrel.p2p.access.NodeAuthenticator;
import io.barrel.p2p.access.Revoking;
import io.barrel.p2p.backup.BackupPort;
import io.barrel.p2p.delivery.Publications;
import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.gossip.GossipPort;
import io.barrel.p2p.gossip.GossipStatus;
import io.barrel.p2p.links.LinkMigrations;
import io.barrel.p2p.links.LinkPaths;
import io.barrel.p2p.lock.LockPort;
import io.barrel.p2p.loop.Ending;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.membership.MembershipPort;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.messaging.ExchangeInput;
import io.barrel.p2p.messaging.MessagingPort;
import io.barrel.p2p.metrics.SharedLimit;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.path.PathPort;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.ReplicatedPart;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.security.AuthStatus;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.service.ServicePort;
import io.barrel.p2p.store.DurableParts;
import io.barrel.p2p.store.StoreWriter;
import io.barrel.p2p.stream.StreamLine;
import io.barrel.p2p.stream.StreamPort;
import io.barrel.p2p.stream.StreamStatus;
import io.barrel.p2p.stream.StreamTerms;
import io.barrel.p2p.transport.CloseReason;
import io.barrel.p2p.transport.Connection;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node. Any thread may read its state; everything else is done on the loop. An engine runs once: after a stop it
 * cannot be started again.
 */
public final class NodeEngine
        implements BackupPort, GossipPort, MembershipPort<ContactSpec>, ServicePort, LockPort, PathPort, StreamPort {

    /** How long leaving and each step of stopping may take, in milliseconds. */
    static final long GRACE = 500;

    private static final Logger log = LoggerFactory.getLogger(NodeEngine.class);

    private final NodeContext context;
    private final Revoking revoking;
    private final OwnLife life;
    private final Overlay overlay;
    private final Optional<MessagingPort> messaging;
    private final NodeAuthenticator authenticator;
    private final NodeUpkeep upkeep;
    private final Publications publications;
    private final Ending ending = new Ending();
    private final Participation participation;
    private final LinkPaths paths;
    private final LinkMigrations migrations;
    private final StoreWriter store;
    private final SyncDriver sync;

    /** Wires the components of a node, without starting it. */
    public NodeEngine(NodeContext context) {
        this.context = context;
        NodeId self = context.self().node();
        Loop loop = context.loop;
        Requests requests = context.requests;
        NodeThreads threads = context.threads;
        this.store = new StoreWriter(
                context.store.store(),
                context.store.status(),
                threads.store,
                loop,
                requests,
                this::feed,
                context.shared.memory.changes().most());
        this.sync = new SyncDriver(self, loop, requests, store, this::feed, () -> DurableParts.of(this));
        this.revoking = new Revoking(
                context.revocations,
                context.revocationFile,
                context.trust,
                context.keys::identity,
                context.runtime.clock(),
                threads.disk,
                requests,
                this::feed);
        this.life = new OwnLife(context, () -> requests.post(() -> feed(new NodeInput.Seek())));
        this.overlay = new Overlay(context, store, sync, revoking, life, this::clockSet);
        this.messaging = Optional.of(overlay.messages());
        this.upkeep = new NodeUpkeep(context, overlay);
        this.participation = new Participation(self, overlay, upkeep.announcement(), requests);
        this.paths = new LinkPaths(overlay.links(), loop, requests);
        this.migrations = new LinkMigrations(overlay.links(), requests, context.shared.statistics);
        this.publications = new Publications(
                self, loop, requests, overlay::isCongested, overlay::feed, context.shared.memory.sent());
        this.authenticator = new NodeAuthenticator(
                context.handshakes,
                context.trust,
                context.shared.authStatistics,
                overlay::isStale,
                new Admissions(
                        context.config.admission(),
                        context.config.auth().handshakeTimeout().toMillis() / 2,
                        loop,
                        threads.admission),
                loop,
                threads.disk,
                context.events::publish,
                overlay.clocks());
    }

    /** Restores the replicas from the store, opens the transport, and begins to join. */
    public void start() {
        store.restore(context.store.takeContent());
        context.bound.door().open(authenticator, overlay.listener());
        Peer self = context.self();
        log.atInfo()
                .addKeyValue("node", self.node())
                .addKeyValue("incarnation", context.incarnation.get())
                .log("{} started; others reach it at {} (UDP)", self.node(), self.address());
        upkeep.start(overlay::start);
    }

    /** The current views. */
    @Override
    public Views views() {
        return overlay.display().views();
    }

    /** The current state of the node. */
    public NodeInfo info() {
        OverlayState state = overlay.display().state();
        return new NodeInfo(
                context.self(),
                state.node(),
                overlay.display().wallTime(state.since()),
                context.incarnation.get(),
                context.keys.identity().publicKey().fingerprint(),
                Version.current(),
                life.startedAt(),
                context.data.path(),
                overlay.display().attempts(),
                overlay.display().isCatchingUp(),
                state.departed(),
                context.transport.quicCodec().orElse(null));
    }

    /** The current links, newest first. */
    public List<Connection> connections() {
        return overlay.display().state().connections();
    }

    @Override
    public CompletableFuture<List<PeerPath>> paths(Predicate<NodeId> wanted) {
        return paths.find(wanted);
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

    /** Publishes a broadcast; see {@link io.barrel.p2p.gossip.Gossip#publish}. The caller does not change the payload any more. */
    @Override
    public CompletionStage<Void> publish(String topic, ByteBuffer payload, Map<String, String> context) {
        return publications.add(new NodeInput.Publish(topic, payload, context));
    }

    /** Messages of the application; never empty. The same object each time, so that sending does not allocate one. */
    public Optional<MessagingPort> messaging() {
        return messaging;
    }

    /** Utilization of a limit, from 0 to 1. */
    public double fullness(SharedLimit limit) {
        return switch (limit) {
            case MESSAGES -> overlay.messages().fullness();
            case QUEUE -> overlay.messages().fullestQueue();
            case BROADCASTS -> publications.fullness();
            case CHANGES -> overlay.commands().fullness();
        };
    }

    @Override
    public CompletableFuture<StreamLine> begin(StreamTerms terms) {
        return overlay.streams().begin(terms);
    }

    @Override
    public CompletableFuture<List<StreamStatus>> streams() {
        return overlay.streams().streams();
    }

    @Override
    public CompletableFuture<Answer> tell(Command command) {
        return overlay.commands().tell(command);
    }

    @Override
    public <P extends ReplicatedPart> P part(String name, Class<P> type) {
        return overlay.part(name, type);
    }

    @Override
    public CompletableFuture<Void> stored(String part) {
        return store.stored(part);
    }

    @Override
    public CompletableFuture<Boolean> awaitSynchronized(long timeoutMillis) {
        return sync.awaitSynchronized(timeoutMillis);
    }

    @Override
    public void backup(Path to) {
        context.store.store().backup(to);
    }

    @Override
    public void await(CompletableFuture<?> future, Duration atMost)
            throws InterruptedException, ExecutionException, TimeoutException {
        context.runtime.await(future, atMost);
    }

    private void feed(NodeInput input) {
        overlay.feed(input);
    }

    @Override
    public NodeId name() {
        return context.self().node();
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
        return overlay.display().state().rttNanos(node);
    }

    @Override
    public boolean isJoining() {
        return overlay.display().state().node() == NodeState.JOINING;
    }

    @Override
    public boolean hasLeft() {
        return overlay.display().state().node() == NodeState.LEFT;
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
        return context.runtime.clock().millis();
    }

    @Override
    public boolean isCatchingUp() {
        return overlay.display().isCatchingUp();
    }

    @Override
    public <T> CompletableFuture<T> awaitable(CompletableFuture<T> future) {
        return context.loop.awaitable(future);
    }

    /** The current broadcast tree. */
    @Override
    public GossipStatus gossip() {
        return overlay.display().gossip();
    }

    /** The members. */
    public Roster roster() {
        return overlay.roster();
    }

    /** The pinned keys. */
    public TrustStore trustStore() {
        return revoking.trustStore();
    }

    /** The revocations. */
    public Revocations revocations() {
        return revoking;
    }

    /** How many revocations are in force. */
    public int revocationsInForce() {
        return context.revocations.inForce();
    }

    /** Rotation of the keys. */
    public KeyRotation keyRotation() {
        return upkeep.rotation();
    }

    /** Joins through a contact. Fails at once while 64 joins and leaves are in flight. */
    @Override
    public CompletionStage<Views> join(ContactSpec contact) {
        return participation.join(contact);
    }

    /** Leaves the overlay and withdraws the endpoint that discovery published. */
    @Override
    public CompletionStage<Views> leave() {
        return participation.leave(2 * GRACE);
    }

    private void clockSet() {
        upkeep.clockSet();
    }

    /**
     * Leaves, hands the durable state over, and closes everything. Blocks for the hand-over and about two seconds at
     * most.
     *
     * @param handOverTimeout how long the hand-over may take; zero for none
     */
    public void stop(Duration handOverTimeout) {
        ending.step(() -> {
            if (!participation.hasLeft()) {
                await(leave());
            }
        });
        if (!handOverTimeout.isZero()) {
            ending.step(() -> sync.handOver(handOverTimeout, overlay.commands()::finish, context.runtime));
        }
        ending.step(upkeep::stop);
        ending.step(this::endRequests);
        ending.step(() -> context.transport.close(CloseReason.SHUTDOWN, GRACE));
        // Those that were added meanwhile.
        ending.step(context.requests::close);
        ending.step(context.completions::finish);
        ending.step(() -> store.end(GRACE));
        context.threads.end(ending, GRACE, context.capabilities::onGraceExpired);
        ending.step(() -> context.events.close(GRACE));
        ending.step(context.data::close);
        ending.end();
        NodeId self = context.self().node();
        log.atInfo().addKeyValue("node", self).log("{} stopped", self);
    }

    private void endRequests() {
        context.requests.post(() -> {
            // First, because messages know whether they may have been handled.
            overlay.feed(new ExchangeInput.Stop());
            overlay.streams().stop();
            context.requests.close();
        });
    }

    private void await(CompletionStage<Views> leaving) {
        try {
            context.runtime.await(leaving.toCompletableFuture(), Duration.ofMillis(3 * GRACE));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            log.atWarn()
                    .addKeyValue("node", context.self().node())
                    .log("Leaving did not end in time; peers will see this node as down ({})", e.toString());
        }
    }
}
