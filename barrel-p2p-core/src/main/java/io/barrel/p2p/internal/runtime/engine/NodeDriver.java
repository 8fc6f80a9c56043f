package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.internal.base.clock.ClockSkewReport;
import io.barrel.p2p.internal.base.clock.NodeClock;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.Transport;
import io.barrel.p2p.internal.io.link.TransportListener;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.NodeEffects;
import io.barrel.p2p.internal.node.NodeFrames;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.NodeMachine;
import io.barrel.p2p.internal.node.NodePorts;
import io.barrel.p2p.internal.node.SeedResults;
import io.barrel.p2p.internal.node.StartStatus;
import io.barrel.p2p.internal.node.StorageEffects;
import io.barrel.p2p.internal.protocol.ProtocolInput;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput.Loss;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ContactSearchResult;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.protocol.swim.RosterView;
import io.barrel.p2p.internal.runtime.access.ClockSkewMonitor;
import io.barrel.p2p.internal.runtime.access.RefusalReporter;
import io.barrel.p2p.internal.runtime.access.RevocationEnforcer;
import io.barrel.p2p.internal.runtime.access.RevocationManager;
import io.barrel.p2p.internal.runtime.delivery.ApplicationMessages;
import io.barrel.p2p.internal.runtime.delivery.ApplicationStreams;
import io.barrel.p2p.internal.runtime.delivery.BroadcastForwarder;
import io.barrel.p2p.internal.runtime.delivery.CommandQueue;
import io.barrel.p2p.internal.runtime.delivery.MessagingDependencies;
import io.barrel.p2p.internal.runtime.join.ContactAttempts;
import io.barrel.p2p.internal.runtime.join.ContactFinder;
import io.barrel.p2p.internal.runtime.join.JoinCoordinator;
import io.barrel.p2p.internal.runtime.join.RegistryMonitor;
import io.barrel.p2p.internal.runtime.join.SeedRedial;
import io.barrel.p2p.internal.runtime.join.SeedTable;
import io.barrel.p2p.internal.runtime.link.ChannelGc;
import io.barrel.p2p.internal.runtime.link.DialProber;
import io.barrel.p2p.internal.runtime.link.LinkRenewal;
import io.barrel.p2p.internal.runtime.link.LinkView;
import io.barrel.p2p.internal.runtime.link.WatchedLinks;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.loop.NodeTimers;
import io.barrel.p2p.internal.runtime.storage.Durability;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives a node's machines and link table: feeds them link and timer events and applies their effects. It is confined
 * to the loop, except for the methods marked "Any thread", which read final or volatile fields.
 */
final class NodeDriver implements NodeEffects, LinkTable.Owner {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.engine.Overlay");
    private static final Logger relayLog = LoggerFactory.getLogger("io.barrel.p2p.links.RelayedLinks");

    private final NodeContext context;
    private final SyncDriver sync;
    private final RevocationManager revoking;
    private final LocalIncarnation localIncarnation;
    private final Displacement displacement;
    private final Runnable clockSet;
    /** Whether other nodes announce themselves in a discovery directory of this one. */
    private final boolean allNodesListed;

    private final Transport transport;
    private final Loop loop;
    private final LinkTable links;
    private final LinkView view;
    private final NodeMachine machine;
    private final JoinCoordinator contacts;
    private final SeedRedial redial;

    private final @Nullable RegistryMonitor registry;
    private final Durability durability;
    private final PendingLeaves pendingLeaves;
    private final NodeTimers timers;
    private final DialProber probes;
    private final ApplicationMessages messages;
    private final BroadcastForwarder forwarder;
    private final ApplicationStreams streams;
    private final InboundHandler inbound;
    private final ChannelGc gc;
    private final InputQueue feed;
    private final PauseReporter pauses;
    private final BackoffReporter backoffReporter;
    private final WatchedLinks watched;
    /** How many inputs membership had handled when its views were last published. */
    private long lastPublishedViews;

    private final SnapshotPublisher publisher;
    private final RefusalReporter refusals;
    private final LinkRenewal renewal;
    private final ClockSkewMonitor clocks;
    private final RevocationEnforcer revocationGuard;
    private final CommandQueue commands;
    private final CapacityMonitor capacity;
    private volatile JoinStatus joinStatus = JoinStatus.SEARCHING;
    private long lastHandled;
    private boolean started;

    /**
     * Creates the machines and the link table of a node.
     *
     * @param clockSet run when the clock was ahead and is right now; must not block
     */
    NodeDriver(
            NodeContext context,
            Durability durability,
            SyncDriver sync,
            RevocationManager revoking,
            LocalIncarnation localIncarnation,
            Runnable clockSet) {
        this.context = context;
        this.sync = sync;
        this.revoking = revoking;
        this.localIncarnation = localIncarnation;

        this.clockSet = clockSet;
        this.allNodesListed = context.discovery.listsAllNodes(context.data.path());
        LoopCallQueue requests = context.requests;
        NodeExecutors threads = context.threads;
        NodeMemory memory = context.shared.memory;
        HandlerRegistry handlers = context.shared.handlers;
        this.displacement = new Displacement(context, this, localIncarnation);
        this.transport = context.transport;
        this.loop = transport.loop();
        this.clocks = new ClockSkewMonitor(
                context.problems,
                context.runtime.clock(),
                context.settings.replica().maxClockSkew(),
                this::feed);
        this.links = new LinkTable(self(), context.config.link(), loop, this);
        this.watched = new WatchedLinks(links);
        this.view = new LinkView(links);
        this.revocationGuard = new RevocationEnforcer(self(), context.revocations, context.trust, links);
        NodePorts ports = new NodePorts(
                view::rttNanos,
                view,
                context.revocations,
                address -> handlers.find(address) != null,
                context.runtime.clock()::millis,
                context.runtime.random(),
                context.runtime.secureRandom(),
                memory,
                context.startConditions());
        this.machine = new NodeMachine(context.settings, ports, this);
        this.feed = new InputQueue(self(), machine, loop, context.completions, this::onDrained);
        this.pauses = new PauseReporter(
                self(), loop::cpuNanos, machine::isReplaceable, context.shared.statistics::recordPause);
        machine.clock().pauses().setListener(pauses);
        this.backoffReporter = new BackoffReporter(self());
        this.pendingLeaves = new PendingLeaves(loop);
        Function<NodeId, Optional<Peer>> linked = node -> links.link(node).map(LinkView::peer);
        SeedTable seeds = new SeedTable(context::self, roster(), loop::now);
        ContactFinder finder = new ContactFinder(seeds, loop, threads.discovery, this::dial, linked);
        this.redial = new SeedRedial(
                seeds, finder, context.discovery::poll, seed -> feed(new MembershipInput.SeedReached(seed)));
        this.contacts = new JoinCoordinator(
                self(),
                loop,
                context.discovery::contacts,
                context.discovery.adviceWhenAlone(context.data.path()),
                finder,
                redial,
                machine.membership(),
                seeds,
                this::feed,
                this::onContactsExhausted);
        this.registry = context.discovery
                .registry()
                .map(table ->
                        new RegistryMonitor(table, loop, threads.announcement, roster(), contacts::probe, this::feed))
                .orElse(null);
        this.durability = durability;
        this.timers = new NodeTimers(loop, this::onTimer);
        this.probes = new DialProber(
                links,
                loop,
                context.config.link().idleTimeout(),
                peer -> watched.contains(peer) || machine.gossip().isInUse(peer, loop.now()),
                (node, reached) -> feed(new NodeInput.ProbeEnded(node, reached)));
        this.messages = new ApplicationMessages(
                new MessagingDependencies(
                        context.config.messaging(),
                        memory,
                        handlers,
                        threads.handlers,
                        threads.nestedHandlers,
                        threads.internalHandlers,
                        context.shared.failures),
                requests,
                feed::feed,
                context.shared.statistics.requests(),
                loop,
                machine::maxQueueUtilization);
        this.forwarder = new BroadcastForwarder(
                self(),
                roster(),
                messages,
                requests,
                machine.membership()::hasLeft,
                this::feed,
                context.shared.failures);
        this.commands = new CommandQueue(self(), loop, requests, this::feed, memory);
        this.capacity = new CapacityMonitor(
                loop,
                context.problems,
                machine.state(MapsReplica.NAME, MapsReplica.class).sync().memory());
        this.streams = new ApplicationStreams(
                self(),
                memory.sent(),
                links::link,
                messages::ensureLinked,
                loop,
                context.runtime.clock(),
                requests,
                context.shared.statistics.streams());

        this.gc = new ChannelGc(
                context.config.channelGc().sweepPeriod(),
                context.config.channelGc().minAge(),
                context.config.link().idleTimeout(),
                links,
                loop,
                peer -> watched.contains(peer) || machine.isInUse(peer, loop.now()) || streams.uses(peer),
                peer -> machine.hasUnacked(peer) || streams.hasUnacked(peer),
                context.shared.statistics.channelsReaped());
        this.refusals = new RefusalReporter(context.shared.statistics, context.problems, view::isLinked, links::send);
        this.inbound = new InboundHandler(context, this, feed, refusals);
        this.renewal = new LinkRenewal(links, loop, () -> context.self().address(), context.incarnation::get);
        this.publisher = new SnapshotPublisher(context, machine, links, contacts, this::expectsDials, this::feed);
    }

    private NodeId self() {
        return context.settings.self().node();
    }

    /** Receives what the transport reports. */
    TransportListener listener() {
        return inbound;
    }

    /** The state that users see. Any thread. */
    SnapshotPublisher publisher() {
        return publisher;
    }

    /** A replicated state; read-only. Any thread. */
    <P extends ReplicatedState> P state(String name, Class<P> type) {
        return machine.state(name, type);
    }

    /** Commands of the application for replicated state. Any thread. */
    CommandQueue commands() {
        return commands;
    }

    /** The contacts through which the node joins. */
    JoinCoordinator contacts() {
        return contacts;
    }

    /** Null if the node has no registry. */
    @Nullable
    RegistryMonitor registry() {
        return registry;
    }

    /** The links of this node. Confined to the loop. */
    LinkTable links() {
        return links;
    }

    /** Messages of the application. Any thread. */
    @Override
    public ApplicationMessages messages() {
        return messages;
    }

    /** Streams of the application. */
    ApplicationStreams streams() {
        return streams;
    }

    /** The members. Any thread. */
    RosterView roster() {
        return machine.roster().view();
    }

    /** The clocks of other nodes, as reported in handshakes. */
    ClockSkewMonitor clocks() {
        return clocks;
    }

    @Override
    public int compareIncarnations(long incarnation, long other) {
        return clocks.compareIncarnations(incarnation, other);
    }

    /** Begins to join, unless that was done before. */
    void start() {
        if (started) {
            return;
        }
        started = true;
        gc.start();
        if (registry != null) {
            registry.start();
        }

        feed(new NodeInput.OfMembership(new MembershipInput.Start()));
        if (context.discovery.hasOneWaySource()) {
            redialSeeds();
        }
    }

    /** A node that has not joined, or has lost its neighbours, searches with a backoff instead. */
    private void redialSeeds() {
        loop.schedule(this::redialSeeds, SeedRedial.TICK_MILLIS);
        NodeSnapshot state = publisher.state();
        boolean isInCluster = state.node() == NodeState.JOINED || (state.isSeekingNeighbour() && state.departed() > 0);
        if (isInCluster && machine.hasCompletedSync()) {
            redial.tick(context.runtime.clock().millis());
        }
    }

    /** Replaces links whose peers know an earlier certificate or address of this node. */
    void renewLinks() {
        renewal.begin();
    }

    /** Leaves. The request ends when members that stay know of it, or when the time is up. */
    void leave(long timeoutMillis, LoopCall<Views> request) {
        // The start waits for the announcement, and would undo a leave that comes before it.
        start();
        pendingLeaves.await(() -> request.complete(publisher.views()), timeoutMillis);
        commands.flush();
        feed(new MembershipInput.Leave());
    }

    /**
     * Whether a later start of that node is linked, or is a member at another address. At the same address, it is this
     * very process or one that has ended.
     */
    boolean isStale(NodeId node, Session session) {
        return links.isStale(node, session)
                || roster().member(node)
                        .filter(member -> member.status().isPresent()
                                && !member.address().equals(session.address())
                                && compareIncarnations(member.incarnation(), session.incarnation()) > 0)
                        .isPresent();
    }

    /** Why there must be no link to a node, even if a handshake has just succeeded. */
    private Optional<DialFailure> obstacle(@Nullable NodeId node) {
        return revocationGuard.check(node).or(() -> displacement.check(node));
    }

    void linkUp(Link link, @Nullable DialRequest dial) {
        Optional<DialFailure> obstacle = obstacle(link.peer());
        if (obstacle.isPresent()) {
            link.close(CloseReason.REJECTED);
            if (dial != null) {
                dialFailed(dial, obstacle.get());
            }
            return;
        }
        links.linkUp(link, dial);
        displacement.onLinked(LinkView.peer(link));
        renewal.linkUp(link);
        if (dial != null) {
            contacts.linkUp(link, dial);
            renewal.onDialEnded(dial);
        }
        publishViews();
    }

    void dialFailed(DialRequest dial, DialFailure failure) {
        links.dialFailed(dial, failure);
        NodeId node = failure.node();
        if (failure.authentication() == AuthFailure.STALE_INCARNATION
                && failure.responded()
                && node != null
                && !view.isLinked(node)) {
            displacement.onRefused(new Peer(node, dial.address()), dial);
        }
        boolean foreign = registry != null && registry.onDialFailed(dial, failure);
        contacts.dialFailed(
                dial,
                foreign ? new DialFailure(failure.kind(), AuthFailure.DATABASE_MISMATCH, failure.detail()) : failure);
        clocks.dialFailed(dial, failure);
        renewal.onDialEnded(dial);
        publishViews();
    }

    void linkDown(Link link, LinkEnd end) {
        if (end.equals(new LinkEnd(LinkEnd.By.PEER, CloseReason.STALE_INCARNATION))
                && links.link(link.peer()).equals(Optional.of(link))) {
            displacement.onRefused(LinkView.peer(link), null);
        }
        links.linkDown(link, end);
        publishViews();
    }

    /** Broadcasts of nodes that have left. */
    BroadcastForwarder forwarder() {
        return forwarder;
    }

    /** Whether a neighbour has not read what was sent to it. */
    boolean isCongested() {
        return watched.any(view::isCongested);
    }

    @Override
    public void dial(DialRequest request) {
        publisher.onDial();
        Optional<DialFailure> obstacle = obstacle(request.expected());
        if (obstacle.isPresent()) {
            loop.execute(() -> dialFailed(request, obstacle.get()));
        } else {
            transport.dial(request);
        }
    }

    @Override
    public long minIdleMillis() {
        long millis = machine.roster().backoff().idleMillis(loop.now());
        if (millis > 0) {
            // In a task of its own, because links and the link table are not re-entrant.
            loop.execute(() -> feed(new NodeInput.TimeoutExtended()));
        }
        return millis;
    }

    @Override
    public void linked(Peer peer) {
        watched.linked(peer.node());
        feed(new NodeInput.Linked(peer, view.incarnation(peer.node()), view.route(peer.node())));
        probes.onLinked(peer.node());
        streams.onLinked(peer.node());
    }

    @Override
    public void relinked(Peer peer) {
        relinked(peer.node(), true);
    }

    @Override
    public void replaced(Peer peer) {
        relinked(peer.node(), false);
    }

    private void relinked(NodeId peer, boolean lost) {
        feed(new NodeInput.Relinked(peer, view.incarnation(peer), view.route(peer), lost));
        streams.onLinked(peer);
    }

    @Override
    public void unlinked(NodeId peer, LinkEnd end, boolean refused) {
        contacts.onLinkLost(peer);
        probes.onUnlinked(peer, end, refused);
        boolean restarted = end.by() == LinkEnd.By.LOST && end.reason() == CloseReason.STALE_INCARNATION;
        Loss loss = refused ? Loss.REJECTED : LinkView.loss(end);
        boolean portClosed = end.by() == LinkEnd.By.HOST;
        if (portClosed) {
            publisher.onPortClosed(peer);
        }
        feed(new NodeInput.Unlinked(peer, restarted ? Loss.FAILED : loss, restarted, portClosed));
        streams.onUnlinked(peer);
    }

    @Override
    public void connectFailed(NodeId peer, DialFailure failure) {
        probes.onFailed(peer, failure.responded());
        feed(new NodeInput.ConnectFailed(peer, failure.isRefusal(), failure.detail()));
    }

    private void feed(MembershipInput input) {
        feed(new NodeInput.OfMembership(input));
    }

    /** Any thread. */
    PauseReporter pauses() {
        return pauses;
    }

    NodeClock clock() {
        return machine.clock();
    }

    void feed(ProtocolInput input) {
        feed.feed(input);
    }

    /** Publishes what has changed. */
    private void onDrained() {
        messages.preventStarvation();
        if (machine.handled() == lastHandled) {
            return;
        }
        lastHandled = machine.handled();
        clocks.onStatus(machine.clock());
        localIncarnation.onTimestamp(machine.latestTimestamp());
        if (machine.membership().handled() != lastPublishedViews) {
            lastPublishedViews = machine.membership().handled();
            watched.set(machine.membership().activeOrPending());
            publishViews();
        } else {
            publisher.publishEvents();
        }
    }

    @Override
    public void send(NodeId to, ProtocolMessage message) {
        context.shared.statistics.countSent(message);
        links.send(to, NodeFrames.encode(message));
    }

    @Override
    public void send(NodeId to, int lane, ProtocolMessage message) {
        context.shared.statistics.countSent(message);
        links.link(to).ifPresent(link -> send(link, lane, message));
    }

    /**
     * If there is no memory for a frame, the link ends, because nothing that follows the frame could be used. On the
     * next link all is sent again that has not arrived.
     */
    static void send(Link link, int lane, ProtocolMessage message) {
        try {
            link.send(lane, NodeFrames.encode(message));
        } catch (OutOfMemoryError e) {
            log.atWarn()
                    .addKeyValue("peer", link.peer())
                    .log("Closing the link to {}: {}", link.peer(), "there is no memory for a message to it");
            link.close(CloseReason.OVERFLOW);
        }
    }

    @Override
    public void connect(Peer peer) {
        links.connect(peer);
    }

    @Override
    public void schedule(ProtocolTimer timer, long delayMillis) {
        timers.schedule(timer, delayMillis);
    }

    @Override
    public void cancel(ProtocolTimer timer) {
        timers.cancel(timer);
    }

    @Override
    public StorageEffects storage() {
        return sync;
    }

    @Override
    public void publish(NodeEvent event) {
        publisher.add(event);
        sync.onEvent(event, roster());

        if (event instanceof MemberDown down && !watched.contains(down.node())) {
            gc.onMemberDown(down);
        } else if (event instanceof MemberUp up) {
            links.link(up.node())
                    .filter(link -> isStale(up.node(), link.session()))
                    .ifPresent(link -> link.close(CloseReason.STALE_INCARNATION));
        }
    }

    /** Whether the last run had members that this one cannot look up, and none has come yet. */
    private boolean expectsDials() {
        return startStatus().expectsDials() && context.discovery.hasOnlyFixedLists(context.data.path());
    }

    /** Any thread. */
    StartStatus startStatus() {
        return machine.startStatus();
    }

    @Override
    public void onNotice(StateNotice notice) {
        context.capabilities.onNotice(notice);
    }

    @Override
    public void onCommandCompleted(StateCommand command, CommandResult result) {
        capacity.onResult(result);
        sync.onCommandCompleted(command, result);
        commands.onResult(command, result);
    }

    @Override
    public void deliver(MessageId id, Broadcast broadcast) {
        context.shared.subscribers.deliver(id, broadcast);
    }

    @Override
    public void forward(List<GossipMessage.Push> pushes) {
        forwarder.send(pushes);
    }

    @Override
    public void onBroadcastEvicted(NodeId peer) {
        context.shared.failures.dropped(
                FailureReporter.Kind.NEIGHBOUR,
                peer.value(),
                "That node has asked for a broadcast that no longer fits the cache, and may have missed it",
                "Publish more slowly, or raise the heap and barrel.p2p.gossip.cache-bytes.");
    }

    @Override
    public void joinThroughSeed() {
        contacts.seek();
    }

    @Override
    public void joinThroughUnknownSeed() {
        contacts.seekMissingContacts();
    }

    @Override
    public void dialUnknownSeeds() {
        contacts.seekUnknownContact();
    }

    @Override
    public void connectToSeed(List<Peer> except) {
        contacts.reach(except, contact -> feed(new NodeInput.ContactFound(contact)));
    }

    @Override
    public void onLeaveCompleted() {
        pendingLeaves.onAcknowledged();
    }

    @Override
    public void probe(Peer peer, boolean keepLink) {
        probes.probe(peer, keepLink);
    }

    @Override
    public void ping(NodeId peer) {
        links.link(peer).ifPresent(Link::ping);
    }

    @Override
    public void connectOver(Peer peer, Route route, @Nullable String failure) {
        if (failure != null) {
            relayLog.atInfo()
                    .addKeyValue("peer", peer.node())
                    .log("Reaching {} over {}: {}", peer.node(), route.via(), failure);
        }
        links.connect(peer, route);
    }

    @Override
    public void renew(NodeId peer) {
        links.renew(peer);
    }

    @Override
    public void abandon(Route route) {
        links.link(route.target())
                .filter(link -> link.route().equals(Optional.of(route)))
                .ifPresent(link -> link.close(CloseReason.IDLE));
    }

    @Override
    public void onRelayedPacket(Route back, ByteBuffer packet) {
        transport.receive(back, packet);
    }

    @Override
    public void adoptIncarnation(long incarnation) {
        localIncarnation.adopt(incarnation);
        renewal.begin();
    }

    @Override
    public void onClockSetBack(long incarnation, long aheadMillis) {
        localIncarnation.onClockCorrected(incarnation, aheadMillis);
        clockSet.run();
        // Rows of the database may be from the future.
        durability.reconcile();
        renewal.begin();
    }

    @Override
    public void onClockSkew(ClockSkewReport report) {
        clocks.report(report);
    }

    @Override
    public void onRevoked(NodeId revoked) {
        revoking.save();
        revocationGuard.onRevoked(revoked);
    }

    @Override
    public void onRefused(RefusedUpdate refused) {
        refusals.onRefused(refused, clocks.isSkewKnown(), loop.now());
    }

    @Override
    public void onViolation(NodeId peer, String detail) {
        inbound.violated(peer, detail);
    }

    @Override
    public void onDropped(Dropped dropped) {
        context.shared.statistics.count(dropped);
    }

    /** Any thread. */
    boolean defersWork() {
        return machine.defersWork();
    }

    /** Any thread. */
    boolean isBackingOff() {
        return backoffReporter.isBackingOff();
    }

    /** Any thread. */
    boolean isRefused() {
        return machine.isRefused();
    }

    /** Any thread. */
    JoinStatus joinStatus() {
        return displacement.isConfirmed() ? JoinStatus.DISPLACED : joinStatus;
    }

    @Override
    public void onJoinStatus(JoinStatus status) {
        joinStatus = status;
        contacts.onJoinStatus(status);
        durability.onJoinStatus(status);
        if (registry != null) {
            registry.onJoinStatus(status);
        }
    }

    private void onContactsExhausted(boolean none, ContactAttempts tried) {
        if (registry != null) {
            registry.review();
        }
        SeedResults seeds = tried.seeds(
                context.discovery.firstStaticSeed(), contacts.hasReachedAny(), allNodesListed || registry != null);
        feed(new NodeInput.ContactsTried(resultWithoutResponse(none), tried.refusals(), seeds));
    }

    /** The result of a search in which no contact has answered; {@code none} if there was no contact to try. */
    private ContactSearchResult resultWithoutResponse(boolean none) {
        if (!none || !context.discovery.isConclusive() || expectsDials()) {
            return ContactSearchResult.UNANSWERED;
        }
        return allNodesListed || context.trust.size() == 0 ? ContactSearchResult.ALONE : ContactSearchResult.NO_CONTACT;
    }

    private void onTimer(ProtocolTimer timer, long lateMillis) {
        machine.roster().backoff().onTimer(lateMillis, loop.now());
        // The heartbeat is a timer too, so an idle node also notices the end.
        backoffReporter.update(machine.roster().backoff().isBackingOff(loop.now()), loop.now());
        context.shared.statistics.count(timer);
        feed(new NodeInput.TimerFired(timer));
    }

    private void publishViews() {
        if (!feed.isDraining()) {
            publisher.publishViews();
        }
    }
}
