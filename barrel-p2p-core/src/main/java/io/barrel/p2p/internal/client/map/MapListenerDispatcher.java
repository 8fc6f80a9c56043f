package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.base.clock.Backoff;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.CallSite;
import io.barrel.p2p.internal.base.concurrent.EarlyReads;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.text.Redaction;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.map.MapListener;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches changes to one map listener, and holds the changed keys that are still pending. The listener is called
 * for one key at a time, with the value that the key has at that time.
 *
 * <p>The loop and the threads that listen, start or stop add keys to a concurrent queue. A thread of {@code -maps}
 * takes them, and the atomic {@code task} admits only one such thread at a time.
 */
final class MapListenerDispatcher<K, V> {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.map.Listening");

    /** How long it pauses, in milliseconds, before it asks for a thread again if there are too many tasks. */
    private static final long SATURATED_MILLIS = 1_000;

    private static final Backoff OUT_OF_MEMORY = new Backoff(1_000, 60_000);

    /** A key's latest pause, and whether that still lasts. */
    private record Retry(long millis, boolean scheduled) {}

    private enum Task {
        NONE,
        QUEUED,
        RUNNING
    }

    /** The key of a listener for one key: as the application gave it, and serialized. */
    record OneKey<K>(K given, MapKeys.SerializedKey serialized) {}

    private final MapClient<K, V> map;
    private final @Nullable OneKey<K> only;
    private final MapListener<K, V> listener;
    private final Executor executor;
    private final ObjLongConsumer<Runnable> timer;
    private final CallSite site;

    /** The keys for which the listener's last call has run out of memory. */
    private final Map<ByteString, Retry> retries = new ConcurrentHashMap<>();

    private final Set<ByteString> pendingKeys = ConcurrentHashMap.newKeySet();

    /** The same keys in order. The set never shrinks, so to iterate it would take as long as when it was largest. */
    private final Queue<ByteString> queue = new ConcurrentLinkedQueue<>();

    private final AtomicReference<Task> task = new AtomicReference<>(Task.NONE);
    private volatile boolean closed;
    private volatile boolean suspended;

    /** How often the node has stopped. Written by the thread that stops it. */
    private volatile int stops;

    /**
     * Creates a dispatcher without changes.
     *
     * @param only null for a listener to all keys
     * @param executor calls the listener
     * @param timer runs a task after so many milliseconds
     */
    MapListenerDispatcher(
            MapClient<K, V> map,
            @Nullable OneKey<K> only,
            MapListener<K, V> listener,
            Executor executor,
            ObjLongConsumer<Runnable> timer) {
        this.map = map;
        this.only = only;
        this.listener = listener;
        this.executor = executor;
        this.timer = timer;
        this.site = CallSite.of("map", map.name(), "a listener to the map %s", () -> !queue.isEmpty());
    }

    String map() {
        return map.name();
    }

    /** The only serialized key that concerns the listener; null if there may be others. */
    @Nullable
    ByteString exactKey() {
        return only == null || only.serialized().identity() != null
                ? null
                : only.serialized().form();
    }

    /** The values of these keys have changed. */
    void notifyOf(Collection<ByteString> keys) {
        ByteString exact = exactKey();
        if (exact == null) {
            // Which key a form stands for is found out later: this may be the loop.
            keys.forEach(this::enqueue);
        } else if (keys.contains(exact)) {
            enqueue(exact);
        }
        scheduleDrain();
    }

    private void enqueue(ByteString key) {
        if (pendingKeys.add(key)) {
            queue.add(key);
        }
    }

    /** The node has started again: a task that waited when it stopped may have been dropped. */
    void restart(Collection<ByteString> keys) {
        suspended = false;
        task.compareAndSet(Task.QUEUED, Task.NONE);
        notifyOf(keys);
    }

    /** The node stops: no further call begins until {@link #restart}. */
    void suspend() {
        int before = stops;
        suspended = true;
        stops = before + 1;
        int left = pendingKeys.size();
        if (left > 0) {
            log.atWarn()
                    .addKeyValue("map", map())
                    .log(
                            "Stopping before a listener to the map {} was called for {} changed keys, because it is too"
                                    + " slow. The map has these changes, and a listener gets all entries at the next start",
                            map(),
                            left);
        }
        // The stop cancels their timers.
        retries.keySet().forEach(this::enqueue);
        retries.clear();
    }

    /** Removes and returns the keys for which the listener has not been called. */
    List<ByteString> takePending() {
        List<ByteString> keys = new ArrayList<>();
        for (ByteString key = queue.poll(); key != null; key = queue.poll()) {
            pendingKeys.remove(key);
            keys.add(key);
        }
        return keys;
    }

    void close() {
        closed = true;
        pendingKeys.clear();
        queue.clear();
        retries.clear();
    }

    private void scheduleDrain() {
        if (!closed && !suspended && !queue.isEmpty() && task.compareAndSet(Task.NONE, Task.QUEUED)) {
            if (!Tasks.executeOrDrop(executor, this::run)) {
                // After a restart, another task may be running by now.
                task.compareAndSet(Task.QUEUED, Task.NONE);
                if (map.isRunning()) {
                    // If the node is stopped, its next start schedules the drain again.
                    timer.accept(this::scheduleDrain, SATURATED_MILLIS);
                }
            }
        }
    }

    private void run() {
        if (!task.compareAndSet(Task.QUEUED, Task.RUNNING)) {
            // A restart took this task for dropped, and another task runs or has run instead.
            return;
        }
        try {
            for (int left = pendingKeys.size(); left > 0; left--) {
                int stopsBefore = stops;
                ByteString key = closed || suspended ? null : queue.poll();
                if (key == null) {
                    return;
                }
                // Removed before it is read: a later change is notified again.
                pendingKeys.remove(key);
                notifyOf(key, stopsBefore);
            }
        } finally {
            task.set(Task.NONE);
            scheduleDrain();
        }
    }

    /** The formats of keys and values are application code, as the listener is. */
    private void notifyOf(ByteString bytes, int stopsBefore) {
        if (EarlyReads.allowIn(() -> ApplicationCode.run(
                site, () -> readAndCall(bytes, stopsBefore), failure -> onFailed(bytes, failure)))) {
            retries.remove(bytes);
        }
    }

    private void readAndCall(ByteString bytes, int stopsBefore) {
        if (only == null) {
            map.readKey(bytes).ifPresent(key -> call(bytes, key, map.keys().stored(bytes), stopsBefore));
        } else if (map.keys().isFormOf(only.serialized(), bytes)) {
            call(bytes, only.given(), only.serialized(), stopsBefore);
        }
    }

    private void onFailed(ByteString key, Throwable failure) {
        if (failure instanceof OutOfMemoryError) {
            retryLater(key);
        } else {
            retries.remove(key);
        }
        log.atError()
                .setCause(Redaction.of(failure))
                .addKeyValue("map", map())
                .log("A listener to the map {} failed", map());
    }

    /** Memory may be free again later, so the change is not lost. */
    private void retryLater(ByteString key) {
        Retry last = retries.get(key);
        if (last != null && last.scheduled()) {
            return;
        }
        Retry next = new Retry(OUT_OF_MEMORY.after(last == null ? 0 : last.millis()), true);
        retries.put(key, next);
        timer.accept(
                () -> {
                    if (retries.replace(key, next, new Retry(next.millis(), false))) {
                        notifyOf(List.of(key));
                    }
                },
                next.millis());
    }

    private void call(ByteString bytes, K key, MapKeys.SerializedKey serialized, int stopsBefore) {
        ByteString stored = map.stored(serialized);
        V value = map.readValue(serialized, stored).orElse(null);
        // An unreadable value is skipped, because its key was not removed.
        boolean removed = stored == null && !map.isOfLaterRelease(serialized);
        if (stops != stopsBefore) {
            // A node that has stopped has no values, so the key waits for the next start.
            enqueue(bytes);
        } else if (removed) {
            listener.removed(key);
        } else if (value != null) {
            listener.changed(key, value);
        }
    }
}
