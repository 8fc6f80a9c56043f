package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.internal.base.concurrent.JoiningThreadPool;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.io.link.TransportProvider;
import io.barrel.p2p.internal.io.quic.QuicTransportProvider;
import io.barrel.p2p.internal.runtime.engine.BoundTransport;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.internal.runtime.loop.FatalErrorThreadFactory;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ServiceLoader;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The default runtime of a node: QUIC over UDP, daemon threads, the clock of the system. Public so that a test kit can
 * wrap it. Thread-safe.
 */
public final class QuicRuntime implements NodeRuntime {

    private final TransportProvider transports;

    /** With Netty's maintained QUIC codec if {@code barrel-p2p-netty-quic} is on the class path, else the incubator. */
    public QuicRuntime() {
        this(ServiceLoader.load(TransportProvider.class, TransportProvider.class.getClassLoader())
                .findFirst()
                .orElseGet(QuicTransportProvider::new));
    }

    /** With the QUIC codec of {@code transports}, whatever else is on the class path. */
    public QuicRuntime(TransportProvider transports) {
        this.transports = transports;
    }

    @Override
    public BoundTransport bind(TransportConfig config) {
        TransportProvider.Bound transport = transports.bind(config);
        return new BoundTransport(transport, transport::open);
    }

    @Override
    public ExecutorService executor(String name, int threads, int capacity, @Nullable ThreadFactory factory) {
        ThreadFactory delegate = factory == null ? FatalErrorThreadFactory::daemon : factory;
        ThreadFactory named = task -> {
            Thread thread = delegate.newThread(task);
            thread.setName(name);
            return thread;
        };
        return threads == 1
                ? new JoiningThreadPool(1, 1, Duration.ZERO, new LinkedBlockingQueue<>(capacity), named)
                : new BoundedCachedThreadPool(threads, capacity, named);
    }

    @Override
    public Clock clock() {
        return Clock.systemUTC();
    }

    @Override
    public RandomGenerator random() {
        return new SplittableRandom();
    }

    @Override
    public SecureRandom secureRandom() {
        return new SecureRandom();
    }

    @Override
    public void await(CompletableFuture<?> future, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
}
