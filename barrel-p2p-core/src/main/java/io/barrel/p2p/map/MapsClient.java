package io.barrel.p2p.map;

import io.barrel.p2p.capability.Capability;
import io.barrel.p2p.claim.GroupNames;
import io.barrel.p2p.concurrent.DelayScheduler;
import io.barrel.p2p.error.NotRunning;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.replica.PartPort;
import io.barrel.p2p.replica.PendingWrites;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Implements {@link ReplicatedMaps}, across restarts of the node. Any thread. */
public final class MapsClient implements ReplicatedMaps, Capability {

    /** For how many maps it is logged that their entries cannot be read. */
    private static final int MOST_LINES = 100;

    /** After so long, a listener for which there was no thread is retried. */
    private static final long RETRY_MILLIS = 1_000;

    static final GroupNames NAMES = new GroupNames("", "a map", MAX_NAME);

    private final Supplier<Optional<? extends PartPort>> running;
    private final Executor executor;
    private final NotRunning notRunning;
    private final DelayScheduler retries = new DelayScheduler("barrel-p2p-map-retries");
    private final List<Listening<?, ?>> listeners = new CopyOnWriteArrayList<>();
    private final Set<String> unreadable = ConcurrentHashMap.newKeySet();
    private final PendingWrites<ByteString, ByteString> pending = new PendingWrites<>();
    private final PendingWrites<Object, ByteString> pendingForms = new PendingWrites<>();
    private final MapMeters meters = new MapMeters(this::maps);

    /** What the node knew of maps when it ran last. */
    private volatile @Nullable MapsView latest;

    /**
     * Creates it without listeners.
     *
     * @param executor runs listeners, one task for each at most
     */
    public MapsClient(Supplier<Optional<? extends PartPort>> running, Executor executor, NotRunning notRunning) {
        this.running = running;
        this.executor = executor;
        this.notRunning = notRunning;
    }

    @Override
    public <K, V> ReplicatedMap<K, V> map(String name, MapFormat<K> keys, MapFormat<V> values, MapOptions options) {
        return new MapClient<>(this, NAMES.group(name), keys, values, options);
    }

    @Override
    public List<MapStatus> maps() {
        return running().map(MapsView::maps).orElse(List.of());
    }

    boolean isRunning() {
        return running.get().isPresent();
    }

    /** What the node knows of maps, if it runs. */
    Optional<MapsView> running() {
        return running.get().map(MapsClient::view);
    }

    private static MapsView view(PartPort node) {
        return node.part(MapsReplica.NAME, MapsReplica.class).view();
    }

    /** The same, but logs it if the node has not started: the map is empty then. */
    Optional<MapsView> view(String map) {
        Optional<MapsView> view = running();
        if (view.isEmpty()) {
            notRunning.lookedUp("read the map " + map);
        }
        return view;
    }

    /** The writes of each thread that are in progress. */
    PendingWrites<ByteString, ByteString> pending() {
        return pending;
    }

    /** The serialized forms of the keys of those writes, by {@linkplain MapKeys identity}. */
    PendingWrites<Object, ByteString> pendingForms() {
        return pendingForms;
    }

    /** A key has no value here. Logs it once if the node cannot know yet whether it has one elsewhere. */
    void missed(String map) {
        PartPort node = running.get().orElse(null);
        if (node != null
                && !node.part(MapsReplica.NAME, MapsReplica.class).sync().hasBeenSynchronized()) {
            notRunning.notSynchronized("tell whether the map " + map + " lacks a key");
        }
    }

    /** Whether it was not logged yet that entries of this map cannot be read. */
    boolean isNews(String map) {
        return unreadable.size() < MOST_LINES && unreadable.add(map);
    }

    /**
     * Applies changes, and waits until they are on disk.
     *
     * @param changes calls {@link #apply} for each
     */
    CompletionStage<Void> write(String map, Function<PartPort, CompletableFuture<Void>> changes) {
        PartPort node = running.get().orElse(null);
        if (node == null) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException(notRunning.cannotUnheard("write to the map " + map)));
        }
        return changes.apply(node).thenCompose(applied -> node.stored(MapsReplica.NAME));
    }

    /**
     * Gives a change to the loop. Until it is applied, the calling thread reads it as a pending write.
     *
     * @param key null for all keys
     */
    CompletableFuture<Void> apply(PartPort node, MapChange change, MapKeys.@Nullable SerializedKey key) {
        String map = change.map();
        CompletableFuture<Answer> answered = node.tell(change);
        for (ByteString form : change.otherForms()) {
            answered = pending.add(map, form, null, answered);
        }
        answered = pending.add(map, change.key(), change.value(), answered);
        if (key != null && key.identity() != null) {
            answered = pendingForms.add(map, key.identity(), key.form(), answered);
        }
        return answered.thenAccept(answer -> {
            if (answer.outcome() == Answer.Outcome.FULL) {
                meters.refused();
                throw new MapFullException("Cannot write to the map " + map + ": " + answer.detail());
            }
            if (answer.outcome() != Answer.Outcome.DONE) {
                throw new IllegalStateException("Cannot write to the map " + map + ": " + answer.detail());
            }
        });
    }

    <K, V> Subscription listen(MapClient<K, V> map, Listening.@Nullable OneKey<K> only, MapListener<K, V> listener) {
        Listening<K, V> listening = new Listening<>(map, only, listener, executor, this::retry);
        listeners.add(listening);
        running().ifPresent(view -> listening.tell(view.keys(map.name())));
        return () -> {
            listeners.remove(listening);
            listening.close();
        };
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task does not fail
    private void retry(Runnable task) {
        retries.schedule(task, RETRY_MILLIS);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // if it fails, nobody waits for it
    public void onStarted() {
        pending.clear();
        pendingForms.clear();
        running.get().ifPresent(node -> {
            MapsView now = view(node);
            MapsView before = latest;
            latest = now;
            listeners.forEach(listening -> listening.beginAgain(now.keys(listening.map())));
            if (before != null) {
                // The node has read its disk by then. If it stops before, nothing is known to be removed.
                node.stored(MapsReplica.NAME).thenRun(() -> tellOfRemoved(before, now));
            }
        });
    }

    /** The node stops, and the grace period of listeners is over. No further call begins until the next start. */
    @Override
    public void onGraceExpired() {
        listeners.forEach(Listening::suspend);
    }

    /** The node has stopped. Listeners go on with its next start. */
    @Override
    public void onStopped() {
        retries.stop();
    }

    /** Values may have expired while the node was stopped. */
    private void tellOfRemoved(MapsView before, MapsView now) {
        for (Listening<?, ?> listening : listeners) {
            String map = listening.map();
            listening.tell(before.keys(map).stream()
                    .filter(key -> now.get(map, key) == null)
                    .toList());
        }
    }

    @Override
    public void onNotice(PartNotice notice) {
        if (notice instanceof MapNotice of) {
            for (Listening<?, ?> listening : listeners) {
                Collection<ByteString> keys = of.changed().get(listening.map());
                if (keys != null) {
                    listening.tell(keys);
                }
            }
        }
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        meters.bindTo(registry);
    }
}
