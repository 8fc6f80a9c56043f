package io.barrel.p2p.benchmarks.load;

import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import io.barrel.p2p.internal.runtime.engine.BoundTransport;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures how long a node's loop works without yielding: a task is due on it each millisecond, and counts the CPU time
 * since the one before. What the thread waits for a processor, or for the garbage collector, is not in it.
 */
final class LoopWatch {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final long PERIOD_MILLIS = 1;

    private static final long LONG_NANOS = 5_000_000;

    private final AtomicLong longest = new AtomicLong();
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong longTurns = new AtomicLong();

    /** The runtime of a node that is watched. */
    NodeRuntime runtime() {
        NodeRuntime real = new QuicRuntime();
        return (NodeRuntime) Proxy.newProxyInstance(
                LoopWatch.class.getClassLoader(), new Class<?>[] {NodeRuntime.class}, (proxy, method, arguments) -> {
                    try {
                        Object result = method.invoke(real, arguments);
                        if (result instanceof BoundTransport bound) {
                            Loop loop = bound.transport().loop();
                            loop.execute(() -> look(loop, THREADS.getCurrentThreadCpuTime()));
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private void look(Loop loop, long before) {
        long now = THREADS.getCurrentThreadCpuTime();
        longest.accumulateAndGet(now - before, Math::max);
        turns.incrementAndGet();
        longTurns.addAndGet(now - before > LONG_NANOS ? 1 : 0);
        loop.schedule(() -> look(loop, now), PERIOD_MILLIS);
    }

    /** How many turns took over 5 ms since the last call, of how many, and the longest in milliseconds. Any thread. */
    String take() {
        return String.format(
                Locale.ROOT, "%d of %,d, %.1f", longTurns.getAndSet(0), turns.getAndSet(0), longest.getAndSet(0) / 1e6);
    }
}
