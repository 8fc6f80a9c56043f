package io.barrel.p2p.spring.boot;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.Neighbour;
import io.barrel.p2p.engine.JoinAttempts;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.gossip.GossipListener;
import io.barrel.p2p.gossip.GossipStatus;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.link.LinkPath;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.StartStatus;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingStatus;
import io.barrel.p2p.path.Paths;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.revocation.Revocation;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.security.AuthStatus;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.KeySuccession;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.RotationResult;
import io.barrel.p2p.security.TrustMode;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.stream.StreamStatus;
import io.barrel.p2p.stream.Streams;
import io.barrel.p2p.transport.Connection;
import io.barrel.p2p.transport.LinkStatistics;
import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mockito.Mockito;
import org.mockito.stubbing.Answer;

/** A node without an engine: responses are fixed, calls are recorded. */
public final class MockNode {

    public static final NodeId SELF = NodeId.of("orders@a");
    public static final NodeId ACTIVE = NodeId.of("orders@b");
    public static final NodeId PASSIVE = NodeId.of("orders@c");
    public static final Instant START = Instant.parse("2026-01-02T03:04:05Z");
    public static final PublicKey KEY = PublicKey.of(new byte[32]);
    public static final Pin PIN = new Pin(ACTIVE, KEY, START, null, Pin.Source.TOFU);
    public static final Revocation REVOCATION = new Revocation(
            PASSIVE,
            List.of("ab".repeat(32)),
            "laptop stolen",
            START,
            SELF,
            "cd".repeat(32),
            Revocation.Effect.IN_FORCE);
    public static final Views VIEWS = new Views(
            List.of(new Views.Active(new Peer(ACTIVE, address(2)), START, Duration.ofNanos(1_500_000))),
            List.of(new Views.Passive(new Peer(PASSIVE, address(3)), START, 2)),
            5,
            30);

    public final BarrelP2p node = mock(RETURNS_MOCKS);
    public final Problems problems = new Problems(System::currentTimeMillis, List.of("job_failing:known"));
    public final Membership membership = mock();
    public final Gossip gossip = mock();
    public final Messaging messaging = mock();
    public final MockServices services = new MockServices();
    public final MockLeaders leaders = new MockLeaders();
    public final MockMaps maps = new MockMaps();
    public final Roster roster = mock();
    public final TrustStore trustStore = mock();
    public final Revocations revocations = mock();
    public final Paths paths = mock();
    public final Streams streams = mock();
    public final KeyRotation keyRotation = mock();
    public final List<Consumer<? super NodeEvent>> listeners = new CopyOnWriteArrayList<>();
    public final List<Consumer<? super PeerAddress>> addressListeners = new CopyOnWriteArrayList<>();
    public final List<Subscribed> subscribers = new CopyOnWriteArrayList<>();
    public final Map<String, MessageHandler> handlers = new ConcurrentHashMap<>();

    public final MockSynchronization sync = new MockSynchronization();

    private final AtomicBoolean running = new AtomicBoolean();
    private volatile NodeState state = NodeState.JOINED;
    private volatile PeerAddress address = address(1);
    public volatile JoinAttempts attempts = JoinAttempts.NONE;

    /** Whether it is still learning what the cluster offers. */
    public boolean catchingUp;

    /** How many of its peers have left in order. */
    public int departedPeers;

    public MockNode() {
        stub();
    }

    /** Makes it a running node with no recorded calls; subscriptions stay. */
    public void reset() {
        Mockito.reset(
                node,
                membership,
                gossip,
                messaging,
                services.registry,
                roster,
                trustStore,
                revocations,
                paths,
                streams,
                keyRotation);
        leaders.reset();
        maps.reset();
        stub();
        state = NodeState.JOINED;
        running.set(true);
    }

    private void stub() {
        given(node.problems()).willReturn(problems);
        given(node.isRefused()).willAnswer(call -> attempts.refused() > 0);
        given(node.startStatus()).willReturn(StartStatus.STARTING);
        given(node.joinStatus())
                .willAnswer(call -> attempts.refused() > 0 && departedPeers == 0 && state != NodeState.ISOLATED
                        ? JoinStatus.REFUSED
                        : JoinStatus.UNOPPOSED);
        // Without a reporter, listeners log each broadcast that they skip.
        given(node.failures()).willReturn(null);
        given(node.membership()).willReturn(membership);
        given(node.gossip()).willReturn(gossip);
        given(node.messaging()).willReturn(messaging);
        given(node.services()).willReturn(services.registry);
        given(node.roster()).willReturn(roster);
        services.stub();
        leaders.stub();
        maps.stub();
        given(node.scope()).willReturn(Scope.NONE);
        given(node.leaders()).willReturn(leaders.elections);
        given(node.shards()).willReturn(leaders.shards);
        given(node.schedules()).willReturn(leaders.schedules);
        given(node.reminders()).willReturn(leaders.reminders);
        given(node.maps()).willReturn(maps.maps);
        given(node.synchronization()).willReturn(sync.synchronization);
        given(node.retire(any())).willReturn(CompletableFuture.completedStage(null));
        given(node.trustStore()).willReturn(trustStore);
        given(node.keyRotation()).willReturn(keyRotation);
        given(node.revocations()).willReturn(revocations);
        given(revocations.all()).willReturn(List.of(REVOCATION));
        given(revocations.revoke(any(), any())).willReturn(CompletableFuture.completedStage(REVOCATION));
        given(node.node()).willAnswer(call -> info());
        doAnswer(call -> {
                    running.set(true);
                    return null;
                })
                .when(node)
                .start();
        Answer<@Nullable Void> stopping = call -> {
            running.set(false);
            return null;
        };
        doAnswer(stopping).when(node).stop();
        doAnswer(stopping).when(node).stop(any());
        given(node.subscribe(any(), any())).willAnswer(call -> {
            Class<?> type = call.getArgument(0);
            Consumer<? super NodeEvent> listener = call.getArgument(1);
            Consumer<NodeEvent> chosen = event -> {
                if (type.isInstance(event)) {
                    listener.accept(event);
                }
            };
            listeners.add(chosen);
            Subscription end = () -> listeners.remove(chosen);
            return end;
        });
        given(node.onAddressChange(any())).willAnswer(call -> {
            Consumer<? super PeerAddress> listener = call.getArgument(0);
            addressListeners.add(listener);
            Subscription end = () -> addressListeners.remove(listener);
            return end;
        });
        given(node.neighbours(any(), any()))
                .willReturn(CompletableFuture.completedStage(
                        List.of(new Neighbour(ACTIVE, Duration.ofNanos(1_500_000), true))));
        given(node.leave()).willReturn(CompletableFuture.completedStage(VIEWS));
        given(node.metrics()).willReturn(registry -> registry.counter("barrel.p2p.events.dropped"));
        answers();
        gossip();
        messaging();
        roster();
    }

    private void gossip() {
        given(gossip.status()).willReturn(new GossipStatus(List.of(ACTIVE), List.of(PASSIVE), 3, 4_000, 2));
        given(gossip.subscribe(any(), any())).willAnswer(call -> {
            Subscribed subscribed = new Subscribed(call.getArgument(0), call.getArgument(1));
            subscribers.add(subscribed);
            Subscription end = () -> subscribers.remove(subscribed);
            return end;
        });
    }

    private void messaging() {
        given(messaging.status()).willReturn(new MessagingStatus(1, 2, 3));
        given(messaging.handle(any(), any())).willAnswer(call -> {
            String address = call.getArgument(0);
            MessageHandler handler = call.getArgument(1);
            if (handlers.putIfAbsent(address, handler) != null) {
                throw new IllegalStateException("messages to " + address + " have a handler");
            }
            Subscription end = () -> handlers.remove(address, handler);
            return end;
        });
    }

    private void roster() {
        Member alive = new Member(
                SELF,
                7,
                MemberStatus.ALIVE,
                address(1),
                Map.of("region", "eu"),
                START.plusSeconds(1),
                null,
                null,
                "0.2.0");
        Member dead = new Member(
                PASSIVE,
                8,
                MemberStatus.DEAD,
                address(3),
                Map.of(),
                START.plusSeconds(2),
                ACTIVE,
                SuspicionReason.PROBE_FAILED,
                null);
        Suspicion confirmed = new Suspicion(
                PASSIVE,
                8,
                ACTIVE,
                SuspicionReason.PROBE_FAILED,
                START,
                Suspicion.Outcome.CONFIRMED,
                START.plusSeconds(2));
        given(roster.members()).willReturn(List.of(alive, dead));
        given(roster.count(MemberStatus.ALIVE)).willReturn(1);
        given(roster.count(MemberStatus.DEAD)).willReturn(1);
        given(roster.suspicions()).willReturn(List.of(confirmed));
    }

    /** A listener that was subscribed and is not closed. */
    public record Subscribed(String topic, GossipListener listener) {}

    /** Delivers to all subscribers. */
    public void broadcast(String topic, byte[] payload) {
        Broadcast broadcast = new Broadcast(topic, ACTIVE, ByteBuffer.wrap(payload), Map.of());
        subscribers.stream()
                .filter(subscribed -> subscribed.topic().equals(topic))
                .forEach(subscribed -> subscribed.listener().onBroadcast(broadcast));
    }

    /** Has the handler of an address take a message that wants a reply. */
    public CompletionStage<ByteBuffer> request(String address, byte[] payload) {
        return deliver(new Message(
                ACTIVE, address, ByteBuffer.wrap(payload).asReadOnlyBuffer(), Map.of("key", "value"), true));
    }

    /** Has the handler of its address take a message. */
    public CompletionStage<ByteBuffer> deliver(Message message) {
        MessageHandler handler = handlers.get(message.address());
        if (handler == null) {
            throw new AssertionError("nothing handles messages to " + message.address());
        }
        try {
            return handler.onMessage(message);
        } catch (Exception e) {
            return CompletableFuture.failedStage(e);
        }
    }

    public static PeerAddress address(int host) {
        return new PeerAddress("10.0.0." + host, 9100);
    }

    /** A started node that is joining, and what came of its contacts. */
    public static MockNode joining(JoinAttempts attempts) {
        MockNode mock = in(NodeState.JOINING);
        mock.attempts = attempts;
        return mock;
    }

    /** A started node in that state. */
    public static MockNode in(NodeState state) {
        MockNode mock = new MockNode();
        mock.state = state;
        mock.running.set(true);
        return mock;
    }

    /** It goes on running in another state. */
    public void become(NodeState next) {
        state = next;
    }

    /** Its host has another address. */
    public void moveTo(PeerAddress to) {
        address = to;
        addressListeners.forEach(listener -> listener.accept(to));
    }

    public void publish(NodeEvent event) {
        listeners.forEach(listener -> listener.accept(event));
    }

    private Optional<NodeInfo> info() {
        return running.get()
                ? Optional.of(new NodeInfo(
                        new Peer(SELF, address),
                        state,
                        START,
                        7,
                        "ab12",
                        "0.1.0",
                        START,
                        Path.of("/data"),
                        attempts,
                        catchingUp,
                        departedPeers,
                        null))
                : Optional.empty();
    }

    private void answers() {
        given(membership.views()).willReturn(VIEWS);
        given(membership.join(any())).willReturn(CompletableFuture.completedStage(VIEWS));
        given(trustStore.pins()).willReturn(List.of(PIN));
        given(trustStore.find(ACTIVE)).willReturn(Optional.of(PIN));
        given(trustStore.pin(any(), any(), any()))
                .willAnswer(
                        call -> new Pin(call.getArgument(0), call.getArgument(1), START, null, call.getArgument(2)));
        given(trustStore.remove(ACTIVE)).willReturn(true);
        given(keyRotation.rotateIdentity()).willReturn(rotation("cafe", false));
        given(keyRotation.rotateCertificate()).willReturn(rotation("beef", false));
        given(keyRotation.rollbackIdentity()).willReturn(rotation("0cafe", false));
        given(keyRotation.rollbackCertificate()).willReturn(rotation("0beef", false));
        given(node.connections())
                .willReturn(List.of(new Connection(
                        ACTIVE,
                        address(2),
                        List.of(),
                        true,
                        true,
                        Assurance.COOKIE_ONLY,
                        9,
                        new LinkStatistics(START, 1_500_000, 10, 20, 1, 2))));
        given(node.paths()).willReturn(paths);
        PeerPath path = path();
        given(paths.all()).willReturn(CompletableFuture.completedStage(List.of(path)));
        given(paths.to(any())).willReturn(CompletableFuture.completedStage(Optional.empty()));
        given(paths.to(ACTIVE)).willReturn(CompletableFuture.completedStage(Optional.of(path)));
        given(node.streams()).willReturn(streams);
        StreamStatus stream = stream();
        given(streams.all()).willReturn(CompletableFuture.completedStage(List.of(stream)));
        given(paths.migrate(any(), any())).willReturn(CompletableFuture.completedStage(path));
        given(node.authentication()).willReturn(Optional.of(authentication()));
    }

    private static StreamStatus stream() {
        StreamStatus stream = mock();
        given(stream.node()).willReturn(ACTIVE);
        given(stream.tag()).willReturn("backup");
        given(stream.openedHere()).willReturn(true);
        given(stream.since()).willReturn(START);
        given(stream.written()).willReturn(30L);
        given(stream.confirmed()).willReturn(20L);
        given(stream.arrived()).willReturn(10L);
        return stream;
    }

    private static PeerPath path() {
        return new LinkPath(
                ACTIVE,
                Optional.of(address(2)),
                9_100,
                List.of(),
                START,
                Duration.ofNanos(1_500_000),
                12_000,
                1_452,
                7,
                1,
                10,
                20);
    }

    private static RotationResult rotation(String fingerprint, boolean restart) {
        return new RotationResult(
                Path.of("/data/node.key"), Path.of("/data/node.pub"), Path.of("/data/backups/1"), fingerprint, restart);
    }

    private static AuthStatus authentication() {
        return new AuthStatus(
                true,
                TrustMode.TOFU,
                KeySuccession.ACCEPT,
                1,
                new AuthStatus.Attempts(3, 1),
                new AuthStatus.Attempts(2, 0),
                Map.of(AuthFailure.KEY_MISMATCH, 1L),
                new AuthStatus.Durations(1.5, 2.5, 9),
                new AuthStatus.Identity(KEY, START),
                new AuthStatus.Certificate("cd34", START, START.plusSeconds(60)));
    }
}
