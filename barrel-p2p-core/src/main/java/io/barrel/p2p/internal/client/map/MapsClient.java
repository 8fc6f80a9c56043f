package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.DelayScheduler;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.PendingWrites;
import io.barrel.p2p.internal.protocol.replica.StateGateway;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.GroupNames;
import io.barrel.p2p.internal.state.map.MapChange;
import io.barrel.p2p.internal.state.map.MapNotice;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.internal.state.map.MapsView;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapFullException;
import io.barrel.p2p.map.MapListener;
import io.barrel.p2p.map.MapOptions;
import io.barrel.p2p.map.MapStatus;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.map.ReplicatedMaps;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link ReplicatedMaps}, across restarts of the node.
 *
 * <p>Any thread may call it. Its parts guard their own state, and only the thread that starts the node writes {@code
 * latest}.
 */
public final class MapsClient implements ReplicatedMaps, Capability {

    static final GroupNames NAMES = new GroupNames("", "a map", MAX_NAME);

    /** How many names of opened maps are kept. */
    private static final int MAX_OPENED = 10_000;

    private final Supplier<Optional<? extends StateGateway>> running;
    private final Executor executor;
    private final NotRunning notRunning;
    private final FailureReporter failures;
    private final ReadGate reads;
    private final DelayScheduler retries = new DelayScheduler("barrel-p2p-map-retries");
    private final MapListeners listeners = new MapListeners();
    private final UnreadableEntries unreadable = new UnreadableEntries();
    private final PendingWrites<ByteString, ByteString> pending = new PendingWrites<>();
    private final PendingWrites<Object, ByteString> pendingForms = new PendingWrites<>();
    private final KnownMapOptions knownOptions = new KnownMapOptions();
    private final MapMeters meters = new MapMeters(this::maps);

    private final Set<String> openedNames = ConcurrentHashMap.newKeySet();
    private volatile boolean opened;

    /** What the node knew of maps when it ran last. */
    private volatile @Nullable MapsView latest;

    private volatile @Nullable ReadCache cache;

    /**
     * Creates a client without listeners.
     *
     * @param executor runs listeners, one task for each at most
     */
    public MapsClient(
            Supplier<Optional<? extends StateGateway>> running,
            Executor executor,
            NotRunning notRunning,
            FailureReporter failures) {
        this.running = running;
        this.executor = executor;
        this.notRunning = notRunning;
        this.failures = failures;
        this.reads = new ReadGate(running, notRunning);
    }

    @Override
    public <K, V> ReplicatedMap<K, V> map(String name, MapFormat<K> keys, MapFormat<V> values, MapOptions options) {
        ReplicatedMap<K, V> map = unlisted(name, keys, values, options);
        if (openedNames.size() < MAX_OPENED) {
            openedNames.add(name);
        }
        return map;
    }

    /** As {@link #map}, for an operator: the map does not count as {@linkplain #openedNames opened}. */
    public <K, V> ReplicatedMap<K, V> unlisted(
            String name, MapFormat<K> keys, MapFormat<V> values, MapOptions options) {
        knownOptions.onOpened(NAMES.group(name), options);
        opened = true;
        return new MapClient<>(this, NAMES.group(name), keys, values, options);
    }

    @Override
    public List<MapStatus> maps() {
        return running().map(MapsView::maps).orElse(List.of());
    }

    /** The entries of a map, in any order and without a copy. Waits and throws as {@link ReplicatedMap#get} does. */
    public Stream<RawEntry> entries(String map) {
        return view(map).entries(map, RawEntry::new);
    }

    /** The names of the first {@value #MAX_OPENED} maps that the application has opened. */
    public Set<String> openedNames() {
        return Collections.unmodifiableSet(openedNames);
    }

    /** Whether anybody has asked for a map. */
    public boolean hasOpenedMap() {
        return opened;
    }

    /** The options that apply to imported values. */
    public KnownMapOptions knownOptions() {
        return knownOptions;
    }

    boolean isRunning() {
        return running.get().isPresent();
    }

    /** What the node knows of maps, if it runs. */
    Optional<MapsView> running() {
        return running.get().map(MapsClient::view);
    }

    private static MapsView view(StateGateway node) {
        return node.state(MapsReplica.NAME, MapsReplica.class).view();
    }

    /** As {@link ReadGate#view}. */
    MapsView view(String map) {
        return reads.view(map);
    }

    /** The cache of a view's reads; null while the node is starting or stopping. */
    @Nullable
    ReadCache cache(MapsView view) {
        ReadCache current = cache;
        return current != null && current.isOf(view) ? current : null;
    }

    /** The writes of each thread that are in progress. */
    PendingWrites<ByteString, ByteString> pending() {
        return pending;
    }

    /** The serialized forms of the keys of those writes, by {@linkplain MapKeys identity}. */
    PendingWrites<Object, ByteString> pendingForms() {
        return pendingForms;
    }

    /** A key has no value here. Logs it once if a read that never waits has come before the synchronization. */
    void onMiss(String map) {
        StateGateway node = running.get().orElse(null);
        if (node != null
                && !node.state(MapsReplica.NAME, MapsReplica.class).sync().hasBeenSynchronized()) {
            notRunning.warnNotSynchronized("determine whether the map " + map + " lacks a key");
        }
    }

    UnreadableEntries unreadable() {
        return unreadable;
    }

    /**
     * Applies changes, and waits until they are stored.
     *
     * @param changes calls {@link #apply} for each
     */
    CompletionStage<Void> write(String map, Function<StateGateway, CompletableFuture<Void>> changes) {
        return failures.watch(Kind.MAP, map, MapFullException.class, writeUnreported(map, changes));
    }

    /** As {@link #write}, for a caller who is shown the failure, so that it is no problem of the node. */
    CompletionStage<Void> writeUnreported(String map, Function<StateGateway, CompletableFuture<Void>> changes) {
        StateGateway node = running.get().orElse(null);
        return node == null
                ? CompletableFuture.failedFuture(
                        new IllegalStateException(notRunning.warnAndMessage("write to the map " + map)))
                : changes.apply(node).thenCompose(applied -> node.awaitStored(MapsReplica.NAME));
    }

    /**
     * Gives a change to the loop. Until it is applied, the calling thread reads it as a pending write.
     *
     * @param key null for all keys
     */
    CompletableFuture<Void> apply(StateGateway node, MapChange change, MapKeys.@Nullable SerializedKey key) {
        String map = change.map();
        CompletableFuture<CommandResult> response = node.submit(change);
        for (ByteString form : change.otherForms()) {
            response = pending.add(map, form, null, response);
        }
        response = pending.add(map, change.key(), change.value(), response);
        if (key != null && key.identity() != null) {
            response = pendingForms.add(map, key.identity(), key.form(), response);
        }
        return response.thenAccept(answer -> {
            if (answer.outcome() == CommandResult.Outcome.FULL) {
                meters.onRefused();
                throw new MapFullException("Cannot write to the map " + map + ": " + answer.detail());
            }
            if (answer.outcome() != CommandResult.Outcome.DONE) {
                throw new IllegalStateException("Cannot write to the map " + map + ": " + answer.detail());
            }
        });
    }

    <K, V> Subscription listen(
            MapClient<K, V> map, MapListenerDispatcher.@Nullable OneKey<K> only, MapListener<K, V> listener) {
        MapListenerDispatcher<K, V> listening = new MapListenerDispatcher<>(map, only, listener, executor, this::retry);
        listeners.add(listening);
        running().ifPresent(view -> listening.notifyOf(view.keys(map.name())));
        return () -> {
            listeners.remove(listening);
            listening.close();
        };
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task does not fail
    private void retry(Runnable task, long millis) {
        retries.schedule(task, millis);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // if it fails, nobody waits for it
    public void onStarted() {
        pending.clear();
        pendingForms.clear();
        running.get().ifPresent(node -> {
            reads.onStarted(node);
            MapsView now = view(node);
            MapsView before = latest;
            latest = now;
            cache = new ReadCache(
                    now, node.state(MapsReplica.NAME, MapsReplica.class).sync().memory());
            Map<MapListenerDispatcher<?, ?>, List<ByteString>> waiting = new LinkedHashMap<>();
            for (MapListenerDispatcher<?, ?> listening : listeners.all()) {
                waiting.put(listening, before == null ? List.of() : listening.takePending());
                listening.restart(now.keys(listening.map()));
            }
            if (before != null) {
                // Wait until the node has read its disk, because until then each key seems to be removed.
                node.awaitOnDisk(MapsReplica.NAME).whenComplete((stored, failure) -> {
                    waiting.forEach(MapListenerDispatcher::notifyOf);
                    if (failure == null) {
                        notifyOfRemoved(before, now);
                    }
                });
            }
        });
    }

    /** The node stops, and the grace period of listeners is over. No further call begins until the next start. */
    @Override
    public void onGraceExpired() {
        listeners.all().forEach(MapListenerDispatcher::suspend);
    }

    /** The node has stopped. Listeners go on with its next start. */
    @Override
    public void onStopped() {
        reads.onStopped();
        cache = null;
        retries.stop();
    }

    /** Values may have expired while the node was stopped. */
    private void notifyOfRemoved(MapsView before, MapsView now) {
        for (MapListenerDispatcher<?, ?> listening : listeners.all()) {
            String map = listening.map();
            listening.notifyOf(before.keys(map).stream()
                    .filter(key -> now.get(map, key) == null)
                    .toList());
        }
    }

    @Override
    public void onNotice(StateNotice notice) {
        ReadCache current = cache;
        if (current != null) {
            current.yieldToEntries();
        }
        if (notice instanceof MapNotice mapNotice) {
            mapNotice.changed().forEach(listeners::notifyOf);
        }
    }

    @Override
    public void registerChecks(Problems problems) {
        problems.check(() -> running().stream().flatMap(unreadable::problems));
        problems.check(() -> running().stream().flatMap(UnreadableEntries::ofLaterRelease));
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        meters.bindTo(registry);
    }
}
