package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.internal.runtime.loop.ExecutorShutdown;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.store.StoreException.Reason;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the {@link SharedStore} on its thread, one call after the other, and returns the results to the loop. Each
 * field is confined to the loop or to the {@code -database} thread, except for a volatile flag that the stopping thread
 * sets.
 */
final class SharedStoreCalls {

    /** After this time without a result the store counts as down, though the call goes on. */
    static final long TIMEOUT_MILLIS = 10_000;

    /**
     * The timeout of all calls during the retry after a first failure. It is short, because callers that wait in their
     * transactions may hold the connections that the retry needs.
     */
    private static final long RECONNECT_MILLIS = 1_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.store.SharedStore");

    private final SharedStore store;
    private final SharedStoreView view;
    private final TableOwnerCheck owner;
    private final ExecutorService thread;
    private final Loop loop;
    private final LoopCallQueue requests;
    private final Runnable reconnected;

    /** Whether a call has failed since the last one that succeeded. On the store's thread. */
    private boolean failed;

    /** Whether the node has stopped. A call that outlasts the grace period must close the store itself. */
    private volatile boolean abandoned;

    /** The calls without a result that have not timed out during a retry, oldest first. On the loop. */
    private final Queue<Callback<?>> waiting = new ArrayDeque<>();

    /** Set while a call is retried. On the loop. */
    private Loop.@Nullable Cancellable reconnectTimeout;

    /** How many calls have ended. On the loop. */
    long responses;

    /** What follows a call, on the loop. */
    interface Callback<T> {

        void onSuccess(T result);

        void onFailure(StoreException failure);

        /** Reports that the call has no result yet. The call goes on, so this or another method is called later. */
        void onTimeout(StoreException failure);
    }

    /**
     * @param reconnected run on the loop when a call succeeds after a failure: the store may have lost rows in between
     */
    SharedStoreCalls(
            SharedStoreConfig config,
            TableOwnerCheck owner,
            ExecutorService thread,
            Loop loop,
            LoopCallQueue requests,
            Runnable reconnected) {
        this.store = config.stores().get();
        this.view = config.view();
        this.owner = owner;
        this.thread = thread;
        this.loop = loop;
        this.requests = requests;
        this.reconnected = reconnected;
    }

    /** Makes a call. On the loop. */
    <T> void call(Function<SharedStore, T> call, Callback<T> callback) {
        Loop.Cancellable timeout = loop.schedule(
                () -> callback.onTimeout(
                        failure(Reason.BUSY, "no response for " + TIMEOUT_MILLIS / 1_000 + " s", null)),
                TIMEOUT_MILLIS);
        try {
            thread.execute(() -> {
                Runnable result = attempt(call, callback);
                if (abandoned) {
                    store.close();
                }
                requests.post(() -> {
                    timeout.cancel();
                    waiting.remove(callback);
                    if (reconnectTimeout != null) {
                        reconnectTimeout.cancel();
                        reconnectTimeout = null;
                    }
                    responses++;
                    result.run();
                });
            });
            waiting.add(callback);
        } catch (RejectedExecutionException e) {
            timeout.cancel();
            log.atDebug().log("The database is not called any more: the node is stopping");
        }
    }

    /** Times out the call that is retried and those queued behind it, including later ones, until the retry ends. */
    private void scheduleReconnectTimeout() {
        reconnectTimeout = loop.schedule(
                () -> {
                    scheduleReconnectTimeout();
                    // A callback may make another call, which gets a period of its own.
                    for (int due = waiting.size(); due > 0; due--) {
                        waiting.remove()
                                .onTimeout(failure(
                                        Reason.BUSY,
                                        "its connection failed, and the pool has given no other yet",
                                        null));
                    }
                },
                RECONNECT_MILLIS);
    }

    private <T> Runnable attempt(Function<SharedStore, T> call, Callback<T> callback) {
        try {
            T result = callAndRetry(tables -> {
                owner.require(tables);
                return call.apply(tables);
            });
            if (failed) {
                failed = false;
                requests.post(reconnected);
            }
            return () -> callback.onSuccess(result);
        } catch (RuntimeException | LinkageError e) {
            failed = true;
            StoreException failure = failure(Reason.FAILED, rootMessage(e), e);
            return () -> callback.onFailure(failure);
        }
    }

    /** Repeats a first failure at once: the database may have closed an idle connection, or ended a deadlock. */
    private <T> T callAndRetry(Function<SharedStore, T> call) {
        try {
            return call.apply(store);
        } catch (RuntimeException e) {
            if (failed || abandoned) {
                throw e;
            }
            failed = true;
            log.atDebug().setCause(e).log("A call of the database failed, and is retried");
            requests.post(this::scheduleReconnectTimeout);
            return call.apply(store);
        }
    }

    private StoreException failure(Reason reason, String problem, @Nullable Throwable cause) {
        view.onFailure();
        return new StoreException(
                reason,
                "The database is not available: " + problem
                        + ". Changes take effect in the cluster, and are written when it is back.",
                cause);
    }

    static String rootMessage(Throwable failure) {
        Throwable root = failure;
        for (int depth = 0; depth < 8 && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        return LogSafeText.of(root.toString().lines().findFirst().orElse(""));
    }

    /** Makes a last call, and closes the store and its thread. After the loop has ended. */
    void close(Consumer<SharedStore> last, long graceMillis) {
        // If the executor drops this task, the effect is that of a killed process.
        Tasks.executeOrDrop(thread, () -> {
            try {
                last.accept(store);
            } catch (RuntimeException e) {
                log.atWarn()
                        .log(
                                "The last changes before the shutdown are not in the database: {}. Running nodes that"
                                        + " have them write them later",
                                rootMessage(e));
            } finally {
                store.close();
            }
        });
        abandoned = true;
        ExecutorShutdown.close(thread, graceMillis);
    }
}
