package io.barrel.p2p.internal.runtime.metrics;

import io.barrel.p2p.internal.base.problem.Measurements;
import io.barrel.p2p.internal.io.keys.AuthStatistics;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReport;
import io.barrel.p2p.internal.runtime.metrics.NodeStatistics.MessageType;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.security.AuthStatus;
import io.barrel.p2p.transport.Connection;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.AuthFailure;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * The meters of a node (docs/reference/metrics.md). Tags are bounded: never a peer, an address or a key. Any thread may
 * bind and read them; it has no mutable state of its own.
 */
public final class P2pMetrics implements MeterBinder {

    private static final String PREFIX = "barrel.p2p.";

    private final NodeStatistics statistics;
    private final AuthStatistics authStatistics;
    private final List<String> states;
    private final Supplier<String> state;
    private final BooleanSupplier backingOff;
    private final Supplier<Views> views;
    private final Supplier<List<Connection>> connections;
    private final Supplier<TransportStatistics> transport;
    private final Supplier<Optional<AuthStatus>> authentication;
    private final Clock clock;

    /**
     * Meters that read their values when they are asked; the suppliers must not block.
     *
     * @param states the words for all states of a node
     * @param state the word for its current state
     * @param backingOff whether its repair work backs off
     */
    public P2pMetrics(
            NodeStatistics statistics,
            AuthStatistics authStatistics,
            List<String> states,
            Supplier<String> state,
            BooleanSupplier backingOff,
            Supplier<Views> views,
            Supplier<List<Connection>> connections,
            Supplier<TransportStatistics> transport,
            Supplier<Optional<AuthStatus>> authentication,
            Clock clock) {
        this.statistics = statistics;
        this.authStatistics = authStatistics;
        this.states = states;
        this.state = state;
        this.backingOff = backingOff;
        this.views = views;
        this.connections = connections;
        this.transport = transport;
        this.authentication = authentication;
        this.clock = clock;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        bindMembership(registry);
        bindMessages(registry);
        bindGossip(registry);
        bindMessaging(registry);
        bindRoster(registry);
        bindAuthentication(registry);
        bindTransport(registry);
        bindPaths(registry);
        statistics.streams.bindTo(registry);
        bindMigrations(registry);
        bindPauses(registry);
        counter(registry, "events.dropped", statistics.eventsDropped, "Events dropped because listeners were too slow");
    }

    private void bindMembership(MeterRegistry registry) {
        for (String each : states) {
            Gauge.builder(PREFIX + "node.state", state, now -> now.get().equals(each) ? 1 : 0)
                    .description("1 for the current state of the node, otherwise 0")
                    .tag("state", each)
                    .register(registry);
        }
        Gauge.builder(PREFIX + "node.backoff", backingOff, now -> now.getAsBoolean() ? 1 : 0)
                .description("1 while the node backs off because of an overload, otherwise 0")
                .register(registry);
        counter(registry, "hyparview.peer.up", statistics.peersUp, "Neighbours added to the active view");
        String removed = "Neighbours removed from the active view";
        statistics.peersDown.forEach(
                (reason, count) -> counter(registry, "hyparview.peer.down", count, removed, "reason", reason.word()));
        counter(registry, "hyparview.joined", statistics.joined, "Times this node joined the cluster");
        counter(registry, "hyparview.left", statistics.left, "Times this node left the cluster on request");
        counter(registry, "hyparview.shuffle", statistics.shuffles, "Elapsed shuffle periods");
        counter(
                registry,
                "hyparview.pending.timeout",
                statistics.pendingTimeouts,
                "Join and neighbour requests that timed out");
        view(registry, "active", now -> now.active().size());
        view(registry, "passive", now -> now.passive().size());
    }

    private void view(MeterRegistry registry, String view, ToDoubleFunction<Views> size) {
        Gauge.builder(PREFIX + "hyparview.view", views, source -> size.applyAsDouble(source.get()))
                .description("Peers in a view")
                .tag("view", view)
                .register(registry);
    }

    private void bindPauses(MeterRegistry registry) {
        Measurements pauses = new Measurements(PREFIX + "node.pause");
        Timer timer = Timer.builder(pauses.name())
                .description("Pauses of the node that lasted a second or more")
                .register(registry);
        statistics.pauseTimers.add(millis -> pauses.record(() -> timer.record(Duration.ofMillis(millis))));
    }

    private void bindMessages(MeterRegistry registry) {
        statistics.outcomes.forEach((type, outcomes) -> {
            message(registry, type, "ok", outcomes.ok());
            message(registry, type, "malformed", outcomes.malformed());
            message(registry, type, "ignored", outcomes.ignored());
        });
    }

    private static void message(MeterRegistry registry, MessageType type, String outcome, LongAdder count) {
        counter(registry, "messages", count, "Protocol messages received", "type", type.word(), "outcome", outcome);
    }

    private void bindGossip(MeterRegistry registry) {
        counter(registry, "plumtree.gossip.sent", statistics.gossipSent, "Broadcasts sent to a neighbour");
        counter(
                registry,
                "plumtree.gossip.received",
                statistics.gossipReceived,
                "Broadcasts received, including duplicates");
        counter(
                registry,
                "plumtree.ihave.sent",
                statistics.ihaveSent,
                "Announcements sent, each of up to 256 broadcast IDs");
        counter(registry, "plumtree.graft.sent", statistics.graftSent, "Requests sent for full broadcasts");
        counter(registry, "plumtree.prune.sent", statistics.pruneSent, "Requests sent for announcements only");
        counter(registry, "plumtree.dropped", statistics.gossipDropped, "Broadcasts dropped for slow listeners");
    }

    private static final String RELAYED = "Packets of relayed links";

    private void bindMessaging(MeterRegistry registry) {
        counter(registry, "dist.gc.reap", statistics.channelsReaped, "Unused links closed");
        counter(
                registry,
                "router.request.dropped",
                statistics.routeRequestsDropped,
                "Route lookups dropped because too many were in flight");
        counter(
                registry,
                "service.proxy.cast.dropped",
                statistics.castsDropped,
                "Relayed one-way messages refused because too many were in flight");
        counter(registry, "relay.packets", statistics.packetsRelayed, RELAYED, "outcome", "ok");
        counter(registry, "relay.packets", statistics.packetsDropped, RELAYED, "outcome", "dropped");
        statistics.requests.addListener(new RequestTimers(registry));
    }

    private void bindRoster(MeterRegistry registry) {
        statistics.suspicions.forEach((reason, count) ->
                counter(registry, "roster.suspicions", count, "Suspicions of members", "reason", reason.word()));
        statistics.refused.forEach((refusal, count) ->
                counter(registry, "refused", count, "Refused updates from other members", "refusal", refusal.label()));
    }

    private void bindAuthentication(MeterRegistry registry) {
        for (boolean incoming : new boolean[] {true, false}) {
            for (boolean ok : new boolean[] {true, false}) {
                FunctionCounter.builder(
                                PREFIX + "dist.auth.attempts", authStatistics, counts -> attempts(counts, incoming, ok))
                        .description("Handshakes, by role and outcome")
                        .tags("role", role(incoming), "outcome", outcome(ok))
                        .register(registry);
            }
        }
        for (AuthFailure failure : AuthFailure.values()) {
            if (failure != AuthFailure.SELF) {
                FunctionCounter.builder(
                                PREFIX + "dist.auth.failures", authStatistics, counts -> counts.failures(failure))
                        .description("Failed handshakes, by reason")
                        .tag("reason", failure.word())
                        .register(registry);
            }
        }
        Measurements handshakes = new Measurements(PREFIX + "dist.auth.duration");
        authStatistics.addListener(report -> handshakes.record(() -> record(registry, handshakes.name(), report)));
        Gauge.builder(PREFIX + "tls.certificate.expiry", authentication, this::secondsToExpiry)
                .description("Time until the TLS certificate expires")
                .baseUnit("seconds")
                .register(registry);
    }

    private static void record(MeterRegistry registry, String name, HandshakeReport report) {
        Timer.builder(name)
                .description("Duration of authentication handshakes")
                .publishPercentileHistogram()
                .tags("role", role(report.incoming()), "outcome", outcome(report.failure() == null))
                .register(registry)
                .record(Duration.ofNanos(report.durationNanos()));
    }

    private void bindTransport(MeterRegistry registry) {
        bytes(registry, "transport.sent", "UDP payload sent", TransportStatistics::bytesSent);
        bytes(registry, "transport.received", "UDP payload received", TransportStatistics::bytesReceived);
        transportCounter("transport.cpu", now -> now.loopNanos() / 1e9)
                .description("CPU time of the network thread")
                .baseUnit("seconds")
                .register(registry);
        connections(registry, "active", () -> count(true));
        connections(registry, "idle", () -> count(false));
        connections(registry, "pending", () -> transport.get().pendingHandshakes());
        transportCounter("streams.preamble.dropped", TransportStatistics::preambleDropped)
                .description("QUIC streams refused for their preamble")
                .register(registry);
        transportCounter("transport.frames.malformed", TransportStatistics::framesMalformed)
                .description("Invalid frames, which close their link")
                .register(registry);
        transportCounter("transport.handshakes.shed", TransportStatistics::handshakesShed)
                .description("Inbound connections refused because too many were pending")
                .register(registry);
    }

    private void bindPaths(MeterRegistry registry) {
        roundTrip(registry, "nearest", times -> times[0]);
        roundTrip(registry, "median", times -> times[times.length / 2]);
        roundTrip(registry, "farthest", times -> times[times.length - 1]);
        transportCounter("path.packets.sent", TransportStatistics::packetsSent)
                .description("Packets sent on links")
                .register(registry);
        transportCounter("path.packets.lost", TransportStatistics::packetsLost)
                .description("Packets not acknowledged in time")
                .register(registry);
    }

    private void bindMigrations(MeterRegistry registry) {
        migrations(registry, "ok", statistics.linksMoved());
        statistics.linksNotMoved.forEach((reason, count) -> migrations(registry, reason.word(), count));
    }

    private static void migrations(MeterRegistry registry, String outcome, LongAdder count) {
        counter(registry, "dist.migrate", count, "Attempts to migrate a link to another port", "outcome", outcome);
    }

    private void roundTrip(MeterRegistry registry, String path, ToLongFunction<long[]> choice) {
        Gauge.builder(PREFIX + "path.rtt", connections, links -> {
                    long[] nanos = links.get().stream()
                            .mapToLong(link -> link.statistics().rttNanos())
                            .filter(time -> time > 0)
                            .sorted()
                            .toArray();
                    return nanos.length == 0 ? Double.NaN : choice.applyAsLong(nanos) / 1e9;
                })
                .description("Round-trip time to linked nodes")
                .baseUnit("seconds")
                .tag("path", path)
                .register(registry);
    }

    private void bytes(
            MeterRegistry registry, String name, String description, ToDoubleFunction<TransportStatistics> count) {
        transportCounter(name, count)
                .description(description)
                .baseUnit(BaseUnits.BYTES)
                .register(registry);
    }

    private FunctionCounter.Builder<?> transportCounter(String name, ToDoubleFunction<TransportStatistics> count) {
        return FunctionCounter.builder(PREFIX + name, transport, source -> count.applyAsDouble(source.get()));
    }

    private static void connections(MeterRegistry registry, String state, Supplier<Number> count) {
        Gauge.builder(PREFIX + "dist.connections", count)
                .description("Connections to peers")
                .tag("state", state)
                .strongReference(true)
                .register(registry);
    }

    private long count(boolean active) {
        return connections.get().stream()
                .filter(connection -> connection.active() == active)
                .count();
    }

    static void counter(MeterRegistry registry, String name, LongAdder count, String description, String... tags) {
        FunctionCounter.builder(PREFIX + name, count, LongAdder::doubleValue)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    private static double attempts(AuthStatistics counts, boolean incoming, boolean ok) {
        AuthStatus.Attempts attempts = incoming ? counts.incoming() : counts.outgoing();
        return ok ? attempts.ok() : attempts.fail();
    }

    private double secondsToExpiry(Supplier<Optional<AuthStatus>> authentication) {
        return authentication
                .get()
                .map(status -> (double)
                        Duration.between(clock.instant(), status.certificate().notAfter())
                                .toSeconds())
                .orElse(Double.NaN);
    }

    private static String role(boolean incoming) {
        return incoming ? "server" : "client";
    }

    private static String outcome(boolean ok) {
        return ok ? "ok" : "fail";
    }
}
