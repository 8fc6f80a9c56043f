package io.barrel.p2p;

import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import io.barrel.p2p.internal.runtime.engine.BoundTransport;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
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

/** The real runtime with the wall clock of a test. */
record WallClockRuntime(Clock clock) implements NodeRuntime {

    private static final NodeRuntime REAL = new QuicRuntime();

    @Override
    public BoundTransport bind(TransportConfig config) {
        return REAL.bind(config);
    }

    @Override
    public ExecutorService executor(String name, int threads, int capacity, @Nullable ThreadFactory factory) {
        return REAL.executor(name, threads, capacity, factory);
    }

    @Override
    public RandomGenerator random() {
        return REAL.random();
    }

    @Override
    public SecureRandom secureRandom() {
        return REAL.secureRandom();
    }

    @Override
    public void await(CompletableFuture<?> future, Duration atMost)
            throws InterruptedException, ExecutionException, TimeoutException {
        REAL.await(future, atMost);
    }
}
