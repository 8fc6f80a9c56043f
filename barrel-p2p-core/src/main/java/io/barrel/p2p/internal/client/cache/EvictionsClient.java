package io.barrel.p2p.internal.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.Sha256;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.Forwarders;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.client.ServicePort;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.claim.GroupNames;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import io.barrel.p2p.internal.state.eviction.EvictionCommand;
import io.barrel.p2p.internal.state.eviction.EvictionNotice;
import io.barrel.p2p.internal.state.eviction.EvictionReplica;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Implements {@link Evictions} and {@link EvictionBus}, across restarts of the node.
 *
 * <p>Any thread may call it. A concurrent set holds the caches with unsent evictions, and an atomic flag admits one
 * retry at a time.
 */
public final class EvictionsClient implements Evictions, EvictionBus, Capability {

    /** The address at which a node that has left requests others to forward an eviction. */
    static final String ADDRESS = Messaging.RESERVED_PREFIX + "evict";

    /** Beyond so many evictions before the first start, the other nodes clear the cache instead. */
    private static final int MAX_EARLY = 10_000;

    private static final GroupNames NAMES = new GroupNames("", "a cache", MAX_NAME);

    private final Supplier<Optional<? extends ServicePort>> running;
    private final Messaging messaging;
    private final Forwarders forwarders;
    private final Roster roster;
    private final NotRunning notRunning;
    private final FailureReporter failures;
    private final LongSupplier wallMillis;
    private final EvictionDispatcher dispatcher;

    /** The caches with an eviction that the node did not take, because it was stopped or overloaded. */
    private final Set<String> unsent = ConcurrentHashMap.newKeySet();

    /** What the caches have published before the first start. Guarded by itself. */
    private final List<Eviction> early = new ArrayList<>();

    private volatile boolean hasStarted;

    private final AtomicBoolean resending = new AtomicBoolean();
    private final LongAdder sentCount = new LongAdder();
    private final LongAdder receivedCount = new LongAdder();
    private final LongAdder missed = new LongAdder();
    private volatile long stoppedAt;
    private volatile long validUntil = Long.MAX_VALUE;

    /**
     * Creates a client without caches.
     *
     * @param running empty while no node runs
     * @param roster has the members that a node can ask after it has left
     * @param wallMillis milliseconds since 1970
     */
    public EvictionsClient(
            Supplier<Optional<? extends ServicePort>> running,
            Messaging messaging,
            Roster roster,
            NotRunning notRunning,
            LongSupplier wallMillis,
            FailureReporter failures) {
        this.running = running;
        this.messaging = messaging;
        this.forwarders = new Forwarders(roster, failures, Kind.EVICTION);
        this.roster = roster;
        this.notRunning = notRunning;
        this.failures = failures;
        this.dispatcher = new EvictionDispatcher(failures);
        this.wallMillis = wallMillis;
        this.stoppedAt = wallMillis.getAsLong();
    }

    /** Registers the handler that forwards evictions of nodes that have left. */
    @Override
    public void registerHandlers(HandlerRegistry handlers) {
        handlers.add(ADDRESS, MessageHandler.consuming(this::onForwardRequest));
    }

    @Override
    public Subscription listen(String cache, EvictionListener listener) {
        dispatcher.add(NAMES.group(cache), listener);
        watch();
        return () -> dispatcher.remove(cache, listener);
    }

    @Override
    public Subscription subscribe(Consumer<Eviction> subscriber) {
        Subscription subscription = dispatcher.subscribe(subscriber);
        watch();
        return subscription;
    }

    /** The name of a cache if that is valid, and otherwise a hash of it. */
    public static String validName(String cache) {
        return NAMES.isValid(cache) ? cache : HexFormat.of().formatHex(Sha256.of(cache.getBytes(UTF_8)));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // if it fails, the node stops
    private void watch() {
        running.get().ifPresent(node -> node.submit(new EvictionCommand.Watch()));
    }

    @Override
    public CompletionStage<Void> evict(String cache, KeyHash key) {
        return send(List.of(new Eviction(NAMES.group(cache), key)));
    }

    @Override
    public CompletionStage<Void> evictAll(String cache) {
        return send(List.of(Eviction.ofAll(NAMES.group(cache))));
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // what cannot be sent now is sent later
    public void publish(List<Eviction> evictions) {
        if (!deferUntilStart(evictions)) {
            send(evictions);
        }
    }

    /** An application may fill its caches while it starts, which must not clear those of the other nodes. */
    private boolean deferUntilStart(List<Eviction> evictions) {
        if (hasStarted || running.get().isPresent()) {
            return false;
        }
        synchronized (early) {
            return !hasStarted && early.size() < MAX_EARLY && early.addAll(evictions);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // what cannot be sent now is sent later
    private void sendEarly() {
        List<Eviction> deferred;
        synchronized (early) {
            hasStarted = true;
            deferred = List.copyOf(early);
            early.clear();
        }
        deferred.stream()
                .collect(Collectors.groupingBy(Eviction::cache))
                .values()
                .forEach(this::send);
    }

    private CompletionStage<Void> send(List<Eviction> evictions) {
        String cache = evictions.get(0).cache();
        ServicePort node = running.get().orElse(null);
        CompletableFuture<CommandResult> response = node == null
                ? CompletableFuture.failedFuture(new IllegalStateException(
                        notRunning.message("evict from the cache " + cache + " of other nodes")))
                : node.submit(new EvictionCommand.Evict(evictions, false));
        return response.whenComplete((result, failure) -> {
                    if (failure != null) {
                        unsent.add(cache);
                        failures.callFailed(Kind.EVICTION, cache, failure);
                    }
                    clearUnsent();
                })
                .thenAccept(result -> onSent(evictions.size() == 1 ? evictions.get(0) : Eviction.ofAll(cache), result));
    }

    private void onSent(Eviction eviction, CommandResult result) {
        sentCount.increment();
        if (result.outcome() != CommandResult.Outcome.DONE) {
            handOver(eviction);
        }
    }

    /** Has peers clear the caches with unsent evictions. If that fails too, the next eviction or start repeats it. */
    @SuppressWarnings("FutureReturnValueIgnored") // handled here
    private void clearUnsent() {
        ServicePort node = unsent.isEmpty() ? null : running.get().orElse(null);
        if (node == null || !resending.compareAndSet(false, true)) {
            return;
        }
        List<String> caches = List.copyOf(unsent);
        caches.forEach(unsent::remove);
        List<Eviction> evictions = caches.stream().map(Eviction::ofAll).toList();
        node.submit(new EvictionCommand.Evict(evictions, true)).whenComplete((result, failure) -> {
            resending.set(false);
            if (failure == null) {
                evictions.forEach(eviction -> onSent(eviction, result));
                clearUnsent();
            } else {
                unsent.addAll(caches);
            }
        });
    }

    /** This node has left the cluster, but still handles requests. */
    @SuppressWarnings("FutureReturnValueIgnored") // it never fails
    private void handOver(Eviction eviction) {
        ServicePort localNode = running.get().orElse(null);
        if (localNode != null) {
            ByteBuffer payload = ByteBuffer.wrap(eviction.subject().getBytes(StandardCharsets.UTF_8));
            forwarders.ask(localNode.name(), eviction.cache(), member -> sendTo(member, payload));
        }
    }

    /** What was sent before a stop has most likely arrived, and lacks only its acknowledgement. */
    private CompletionStage<Boolean> sendTo(NodeId member, ByteBuffer payload) {
        return messaging
                .send(member, ADDRESS, payload)
                .thenApply(sent -> true)
                .exceptionallyCompose(failure -> failure.getCause() instanceof MessagingException messagingFailure
                                && messagingFailure.failure() == MessagingFailure.STOPPED
                                && messagingFailure.mayHaveBeenHandled()
                        ? CompletableFuture.completedFuture(true)
                        : CompletableFuture.failedFuture(failure));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // others are asked, too
    private void onForwardRequest(Message message) {
        Eviction eviction =
                Eviction.of(StandardCharsets.UTF_8.decode(message.payload()).toString());
        onReceived(List.of(eviction));
        running.get().ifPresent(node -> node.submit(new EvictionCommand.Forward(eviction)));
    }

    private void onReceived(List<Eviction> evictions) {
        receivedCount.add(dispatcher.evict(evictions));
    }

    @Override
    public void onNotice(StateNotice notice) {
        if (notice instanceof EvictionNotice.Received received) {
            onReceived(received.evictions());
        } else if (notice instanceof EvictionNotice.Missed) {
            onMissed();
        } else if (notice instanceof EvictionNotice.Heartbeat) {
            boolean hasPeers = roster.count(MemberStatus.ALIVE) + roster.count(MemberStatus.SUSPECT) > 1;
            validUntil = hasPeers ? millis() + EvictionReplica.PAUSE_MILLIS : Long.MAX_VALUE;
        }
    }

    @Override
    public long millis() {
        return wallMillis.getAsLong();
    }

    @Override
    public long validUntil() {
        // In this order, because the loop begins a clear before it postpones the time.
        long until = validUntil;
        return dispatcher.isClearing() ? Long.MIN_VALUE : until;
    }

    private void onMissed() {
        missed.increment();
        dispatcher.evictEverything();
    }

    /** Sets the executor that calls caches from now on. */
    public void runOn(Executor executor) {
        dispatcher.runOn(executor);
    }

    @Override
    public void onStarted() {
        if (dispatcher.hasListeners()) {
            watch();
            if (wallMillis.getAsLong() - stoppedAt >= EvictionReplica.PARTITION_MILLIS) {
                onMissed();
            }
        }
        sendEarly();
        clearUnsent();
    }

    @Override
    public void onStopped() {
        validUntil = Long.MAX_VALUE;
        stoppedAt = wallMillis.getAsLong();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        counter(registry, "evictions", sentCount, "Cache evictions sent and received", "origin", "here");
        counter(registry, "evictions", receivedCount, "Cache evictions sent and received", "origin", "elsewhere");
        counter(registry, "emptied", missed, "Times all caches were cleared after possibly missed evictions");
    }

    private static void counter(
            MeterRegistry registry, String name, LongAdder count, String description, String... tags) {
        FunctionCounter.builder("barrel.p2p.cache." + name, count, LongAdder::doubleValue)
                .description(description)
                .tags(tags)
                .register(registry);
    }
}
