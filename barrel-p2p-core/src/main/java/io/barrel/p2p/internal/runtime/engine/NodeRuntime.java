package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a node: network, threads, time and randomness. Applications do not need it. Test kits replace it
 * to run whole nodes on their own network and clock. Used at each start of a node.
 */
public interface NodeRuntime {

    /**
     * Binds a transport, whose loop becomes the loop of the node.
     *
     * @throws io.barrel.p2p.error.NodeStartException if it cannot be bound; nothing stays open
     */
    BoundTransport bind(TransportConfig config);

    /**
     * An executor that begins tasks in their order. It refuses tasks beyond its capacity, and all tasks after its
     * shutdown, with a {@link java.util.concurrent.RejectedExecutionException}.
     *
     * @param name for its threads, if it has any
     * @param threads tasks that may run at the same time
     * @param capacity tasks that may wait
     * @param factory makes its threads; null for those of this runtime
     */
    ExecutorService executor(String name, int threads, int capacity, @Nullable ThreadFactory factory);

    /** The store for replicated state, in the data directory of the node. Opened later. */
    default EntryStore store(Path dataDirectory) {
        return new SqliteStore(dataDirectory.resolve(SqliteStore.DIRECTORY), clock(), Version.current());
    }

    /** Whether only the nodes of a test can reach the node, so that it needs no secret cookie. */
    default boolean isForTests() {
        return false;
    }

    /** The wall clock. */
    Clock clock();

    /** Milliseconds that steps of the wall clock do not affect, also between runs; only differences mean something. */
    default long monotonicMillis() {
        return System.nanoTime() / 1_000_000;
    }

    /** A source of randomness for the protocols of one run of a node. */
    RandomGenerator random();

    /** A source of keys, nonces and everything else that must not be predictable, for one run of a node. */
    SecureRandom secureRandom();

    /**
     * Waits for a future, for a limited time. Called by the thread that starts or stops a node, never on its loop.
     *
     * @throws ExecutionException if it completed exceptionally
     * @throws TimeoutException if it is not done in time
     * @throws InterruptedException if the caller is interrupted meanwhile
     */
    void await(CompletableFuture<?> future, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException;
}
