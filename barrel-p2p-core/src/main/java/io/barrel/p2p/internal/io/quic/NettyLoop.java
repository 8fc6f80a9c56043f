package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.Loop;
import io.netty.channel.EventLoop;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts a Netty event loop to {@link Loop}. If a task throws, the node must stop; other tasks still run until it has.
 * Any thread may call it; the loop writes the volatile id of its thread once.
 */
final class NettyLoop implements Loop {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.NettyLoop");

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final EventLoop eventLoop;
    private final Consumer<Throwable> onFatalError;
    private volatile long thread;

    /**
     * The loop of the node.
     *
     * @param onFatalError called with what a task throws, and with what the {@link LinkageGuard} finds
     */
    NettyLoop(EventLoop eventLoop, Consumer<Throwable> onFatalError) {
        this.eventLoop = eventLoop;
        this.onFatalError = onFatalError;
        eventLoop.execute(() -> {
            thread = Thread.currentThread().getId();
            Thread.currentThread().setUncaughtExceptionHandler((self, failure) -> onFatalError.accept(failure));
        });
    }

    /** 0 before its first task, after its end, or if the JVM does not measure it. */
    @Override
    public long cpuNanos() {
        long id = thread;
        return id > 0 && THREADS.isThreadCpuTimeSupported() ? Math.max(0, THREADS.getThreadCpuTime(id)) : 0;
    }

    /**
     * Runs a task on the loop.
     *
     * @throws java.util.concurrent.RejectedExecutionException if the transport is closed
     */
    @Override
    public void execute(Runnable task) {
        eventLoop.execute(guarded(task));
    }

    @Override
    public boolean inLoop() {
        return eventLoop.inEventLoop();
    }

    @Override
    public long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public long nowMicros() {
        return TimeUnit.NANOSECONDS.toMicros(System.nanoTime());
    }

    @Override
    public Cancellable schedule(Runnable task, long delayMillis) {
        Future<?> future = eventLoop.schedule(guarded(task), delayMillis, TimeUnit.MILLISECONDS);
        return () -> future.cancel(false);
    }

    @Override
    public void fail(Throwable cause) {
        onFatalError.accept(cause);
    }

    /** Netty keeps what a scheduled task throws in a future that nobody reads. */
    private Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (OutOfMemoryError e) {
                fail(e);
            } catch (Throwable e) {
                fail(e);
                log.atError().setCause(e).log("A task of the node's loop failed; please report this");
            }
        };
    }
}
