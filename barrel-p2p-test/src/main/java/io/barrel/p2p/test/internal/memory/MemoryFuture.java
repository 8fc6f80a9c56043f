package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future of a node in memory, or one derived from it. If the thread of the test waits for it, virtual time passes,
 * because otherwise nothing would complete it. Other threads wait until the test advances the time.
 */
final class MemoryFuture<T> extends NodeFuture<T> {

    private static final Duration MAX_WAIT = Duration.ofHours(1);

    private final VirtualTime time;

    private MemoryFuture(VirtualTime time) {
        this.time = time;
    }

    /** Creates a future that completes like another one, and cancels that one if it is cancelled itself. */
    static <T> CompletableFuture<T> of(CompletableFuture<T> node, VirtualTime time) {
        return new MemoryFuture<T>(time).follow(node);
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new MemoryFuture<>(time);
    }

    @Override
    public T join() {
        advanceUntilDone();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        advanceUntilDone();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (isDone() || !time.isOwnerThread()) {
            return super.get(timeout, unit);
        }
        time.advanceUntil(this::isDone, Duration.ofMillis(unit.toMillis(timeout)));
        return super.get(0, unit);
    }

    private void advanceUntilDone() {
        if (isDone() || !time.isOwnerThread()) {
            return;
        }
        time.advanceUntil(this::isDone, MAX_WAIT);
        if (!isDone()) {
            throw new IllegalStateException("An in-memory node did not complete a future within " + MAX_WAIT.toHours()
                    + " hour of virtual time. It may depend on another thread, or on the"
                    + " listener or handler that waits for it");
        }
    }
}
