package io.barrel.p2p.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A future whose completion can be handed off to the thread that is blocked on it, provided the application has added
 * no dependent stages. That saves waking an intermediate thread.
 */
public class AwaitedFuture<T> extends CompletableFuture<T> {

    @SuppressWarnings("rawtypes") // an updater knows no parameters
    private static final AtomicReferenceFieldUpdater<AwaitedFuture, @Nullable Object> WAITING =
            AtomicReferenceFieldUpdater.newUpdater(AwaitedFuture.class, Object.class, "waiting");

    private final int ownStages;

    /** The waiting thread, then the completion handed to it; null if none waits. */
    private volatile @Nullable Object waiting;

    /** Whether the stage that unparks the waiter on completion is registered. Only for that thread. */
    private boolean wakes;

    /**
     * A future that is not complete.
     *
     * @param ownStages how many stages are added before the application gets it
     */
    public AwaitedFuture(int ownStages) {
        this.ownStages = ownStages;
    }

    /** Hands a completion to the waiting thread; false if none waits, or stages of the application would run on it. */
    public final boolean hand(Runnable completion) {
        Object waits = waiting;
        // One more stage wakes the thread.
        if (waits instanceof Thread thread
                && getNumberOfDependents() <= ownStages + 1
                && WAITING.compareAndSet(this, waits, completion)) {
            LockSupport.unpark(thread);
            return true;
        }
        return false;
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        await(Long.MAX_VALUE);
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        long begun = System.nanoTime();
        long nanos = unit.toNanos(timeout);
        await(nanos);
        return super.get(nanos - (System.nanoTime() - begun), TimeUnit.NANOSECONDS);
    }

    @Override
    public T join() {
        await(Long.MAX_VALUE);
        return super.join();
    }

    /**
     * Waits for a completion and runs it. Returns without one on timeout or interrupt, or if another thread waits
     * already. Fork-join workers wait in the usual way, so that their pool can compensate.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // it only wakes this thread
    private void await(long nanos) {
        Thread self = Thread.currentThread();
        if (isDone() || self instanceof ForkJoinWorkerThread || !WAITING.compareAndSet(this, null, self)) {
            return;
        }
        if (!wakes) {
            wakes = true;
            whenComplete((value, failure) -> {
                if (waiting instanceof Thread thread) {
                    LockSupport.unpark(thread);
                }
            });
        }
        long begun = System.nanoTime();
        while (waiting == self && !isDone() && !self.isInterrupted()) {
            long left = nanos - (System.nanoTime() - begun);
            if (left <= 0) {
                break;
            }
            LockSupport.parkNanos(this, left);
        }
        if (!WAITING.compareAndSet(this, self, null) && waiting instanceof Runnable completion) {
            waiting = null;
            completion.run();
        }
    }
}
