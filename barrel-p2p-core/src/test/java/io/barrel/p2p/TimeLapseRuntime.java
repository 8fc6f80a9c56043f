package io.barrel.p2p;

import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.Transport;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import io.barrel.p2p.internal.runtime.engine.BoundTransport;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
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
 * The real runtime with the wall clock of a test, and with timers that may run faster.
 *
 * @param speed by which factor they do; above 1 only for a node without peers
 */
record TimeLapseRuntime(Clock clock, int speed) implements NodeRuntime {

    private static final NodeRuntime REAL = new QuicRuntime();

    @Override
    public BoundTransport bind(TransportConfig config) {
        BoundTransport bound = REAL.bind(config);
        if (speed == 1) {
            return bound;
        }
        Loop loop = new FastLoop(bound.transport().loop(), speed);
        InvocationHandler withFastLoop = (proxy, method, arguments) ->
                method.getName().equals("loop") ? loop : method.invoke(bound.transport(), arguments);
        return new BoundTransport(
                (Transport) Proxy.newProxyInstance(
                        Transport.class.getClassLoader(), new Class<?>[] {Transport.class}, withFastLoop),
                bound.opener());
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

    private record FastLoop(Loop real, int speed) implements Loop {

        @Override
        public void execute(Runnable task) {
            real.execute(task);
        }

        @Override
        public boolean inLoop() {
            return real.inLoop();
        }

        @Override
        public long now() {
            return real.now() * speed;
        }

        @Override
        public Cancellable schedule(Runnable task, long delayMillis) {
            return real.schedule(task, (delayMillis + speed - 1) / speed);
        }
    }
}
