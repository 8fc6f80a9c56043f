package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.concurrent.DelayScheduler;
import io.barrel.p2p.spring.boot.internal.lifecycle.Drainable;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Makes the node leave the overlay before anything else stops, so that peers stop using it while the web server still
 * finishes requests. Work exclusive to this node is drained first, because another node takes it over as soon as this
 * one has left. The node itself runs until {@link P2pEngineLifecycle} stops it. That bean also starts the node; this
 * one only remembers that the node has to leave. Spring's threads start and stop it, and share volatile fields. Each
 * step of the stop begins on the thread that completes the one before, or on that of the timeouts.
 */
final class P2pLeaveLifecycle implements SmartLifecycle, DisposableBean {

    /** Above the web server's graceful shutdown, at {@code DEFAULT_PHASE - 1024}: the highest phase stops first. */
    static final int PHASE = SmartLifecycle.DEFAULT_PHASE;

    private static final long LEAVE_MILLIS = 1_500;

    /** How long {@link BarrelP2p#retire(Duration)} may take beyond its timeout. */
    private static final long LOST_MILLIS = 1_000;

    /** Jobs and shards get this time even if other work has used up the timeout. */
    private static final long MIN_RETIRE_MILLIS = LEAVE_MILLIS - LOST_MILLIS;

    private static final Logger logger = LoggerFactory.getLogger(P2pLeaveLifecycle.class);

    private final BarrelP2p node;
    private final Supplier<Stream<Drainable>> work;
    private final Duration drainTimeout;
    private final DelayScheduler timeouts = new DelayScheduler("barrel-p2p-leave");
    private volatile boolean running;
    private volatile CountDownLatch left = new CountDownLatch(0);

    /**
     * Leaves when it is stopped.
     *
     * @param work other work to drain first
     * @param drainTimeout how long draining the work exclusive to this node may take
     */
    P2pLeaveLifecycle(BarrelP2p node, Supplier<Stream<Drainable>> work, Duration drainTimeout) {
        this.node = node;
        this.work = work;
        this.drainTimeout = drainTimeout;
    }

    /** How long work may take to drain, so that there is time to leave before Spring proceeds to the next phase. */
    static Duration within(Duration phase, Duration drainTimeout) {
        Duration longest = phase.minusMillis(2 * LEAVE_MILLIS);
        if (drainTimeout.compareTo(longest) <= 0) {
            return drainTimeout;
        }
        return longest.isNegative() ? Duration.ZERO : longest;
    }

    @Override
    public void start() {
        work.get().forEach(Drainable::begin);
        running = true;
    }

    /** Begins to leave, and waits neither for work in progress nor for the peers to acknowledge it. */
    @Override
    public void stop() {
        stop(() -> {});
    }

    /**
     * Leaves, and calls back when enough peers have acknowledged it or after 1.5 s. The timeouts are set on copies of
     * the futures: after them, the node still continues.
     */
    @Override
    public void stop(Runnable callback) {
        running = false;
        if (node.node().isEmpty()) {
            callback.run();
            return;
        }
        node.beginStop();
        CountDownLatch leaving = new CountDownLatch(1);
        left = leaving;
        long deadline = System.nanoTime() + drainTimeout.toNanos();
        within(drainTimeout.toMillis(), this::finish)
                .handle(P2pLeaveLifecycle::warnOfWork)
                .thenCompose(done -> retire(deadline))
                .handle(P2pLeaveLifecycle::warnOfWork)
                .thenCompose(done -> within(LEAVE_MILLIS, node::leave))
                .whenComplete((views, failure) -> {
                    if (failure != null) {
                        logger.atWarn()
                                .addKeyValue("reason", failure)
                                .log(
                                        "Stopping without a confirmed leave; peers may report this node as failed: {}",
                                        failure.toString());
                    }
                    leaving.countDown();
                    callback.run();
                });
    }

    /**
     * Waits until a leave that has begun is over. Spring does not wait for it if a bean of the same phase stops the
     * context again, as a binder of Spring Cloud Stream does.
     */
    void awaitLeave(Duration timeout) {
        try {
            if (!left.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                logger.debug("The node stops before it has left the cluster");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The node enforces the deadline itself, so that unreleased partitions get {@code lost} before it leaves. */
    private CompletionStage<?> retire(long deadline) {
        long left = Math.max(MIN_RETIRE_MILLIS, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
        return within(left + LOST_MILLIS, () -> node.retire(Duration.ofMillis(left)));
    }

    private CompletionStage<?> finish() {
        return CompletableFuture.allOf(
                work.get().map(under -> under.finish().toCompletableFuture()).toArray(CompletableFuture[]::new));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // cancelling does not fail
    private CompletionStage<?> within(long millis, Supplier<? extends CompletionStage<?>> step) {
        try {
            CompletableFuture<?> copy = step.get().toCompletableFuture().copy();
            Future<?> timeout = timeouts.schedule(() -> copy.completeExceptionally(new TimeoutException()), millis);
            copy.whenComplete((result, failure) -> timeout.cancel(false));
            return copy;
        } catch (RuntimeException | LinkageError e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static @Nullable Void warnOfWork(@Nullable Object done, @Nullable Throwable failure) {
        if (failure != null) {
            logger.atWarn()
                    .addKeyValue("reason", failure)
                    .log(
                            "Leaving while work is still running on this node; another node may start it"
                                    + " concurrently: {}. Make it stop faster, or raise"
                                    + " barrel.p2p.claim.stop-timeout",
                            failure.toString());
        }
        return null;
    }

    @Override
    public void destroy() {
        timeouts.stop();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
