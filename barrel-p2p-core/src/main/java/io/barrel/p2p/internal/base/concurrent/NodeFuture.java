package io.barrel.p2p.internal.base.concurrent;

import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A future that the node gives to the application. The stages derived from it are of this class too. A thread that
 * waits for one runs the completion of the underlying call itself, if no worker takes that. Any thread.
 */
public class NodeFuture<T> extends CompletableFuture<T> {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.NodeFuture");

    /** Each wait between two looks at the completion is twice as long as the one before, up to this. */
    private static final long MAX_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long MIN_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** That of the call on which this future depends; null if none is known. */
    volatile @Nullable QueuedCompletion source;

    /** A future that is not complete. */
    public NodeFuture() {}

    /** Completes this future as another one completes, and cancels that one if this is cancelled. Returns this. */
    public final NodeFuture<T> follow(CompletableFuture<T> other) {
        dependOn(other);
        Futures.propagateCancellation(this, other);
        Futures.relay(other, this);
        return this;
    }

    final void dependOn(Object other) {
        if (other instanceof NodeFuture<?> future) {
            source = future.source;
        }
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        NodeFuture<U> derived = new NodeFuture<>();
        derived.dependOn(this);
        return derived;
    }

    /** The result depends on this future's call at first, and then on that of the stage that the function returns. */
    @Override
    public <U> CompletableFuture<U> thenCompose(Function<? super T, ? extends CompletionStage<U>> function) {
        Objects.requireNonNull(function);
        QueuedCompletion either = new QueuedCompletion();
        either.delegateTo(source);
        CompletableFuture<U> composed = super.thenCompose(value -> {
            CompletionStage<U> next = function.apply(value);
            either.delegateTo(next instanceof NodeFuture<U> future ? future.source : null);
            return next;
        });
        if (composed instanceof NodeFuture<U> future) {
            future.source = either;
        }
        return composed;
    }

    @Override
    public boolean complete(@Nullable T value) {
        return complete(value, null);
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        return complete(null, Objects.requireNonNull(failure));
    }

    /**
     * If a callback throws an exception whose {@code toString()} fails, Java 17 throws that failure here and skips the
     * other callbacks. Completing the future again runs them.
     */
    private boolean complete(@Nullable T value, @Nullable Throwable failure) {
        for (boolean again = false; ; again = true) {
            try {
                return (failure == null ? super.complete(value) : super.completeExceptionally(failure)) || again;
            } catch (Throwable e) {
                if (!isDone()) {
                    throw e;
                }
                log.atError()
                        .setCause(Throwables.printable(e))
                        .log("A callback threw an exception that cannot be printed, so its stage never completes");
            }
        }
    }

    @Override
    public T join() {
        boolean wasInterrupted = false;
        while (!isDone()) {
            wasInterrupted |= Thread.interrupted();
            await(Long.MAX_VALUE);
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        await(Long.MAX_VALUE);
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        long startNanos = System.nanoTime();
        long nanos = unit.toNanos(timeout);
        await(nanos);
        return super.get(nanos - (System.nanoTime() - startNanos), TimeUnit.NANOSECONDS);
    }

    /**
     * Waits until this future is done, but at most for that time or until an interrupt. Runs a
     * completion that has stayed queued between two looks, and so only when all workers are blocked.
     */
    private void await(long nanos) {
        long left = nanos;
        QueuedCompletion queued = null;
        for (long slice = MIN_SLICE_NANOS;
                left > 0 && !isDone() && !Thread.currentThread().isInterrupted();
                slice = Math.min(2 * slice, MAX_SLICE_NANOS)) {
            QueuedCompletion call = source;
            if (queued != null) {
                queued.run();
                slice = MIN_SLICE_NANOS;
            }
            if (call == null) {
                awaitOnce(left);
                return;
            }
            queued = call.queued();
            long startNanos = System.nanoTime();
            awaitOnce(Math.min(slice, left));
            left -= System.nanoTime() - startNanos;
        }
    }

    /** Waits until this future is done, at most for that time or until an interrupt, whose flag it leaves set. */
    void awaitOnce(long nanos) {
        try {
            super.get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            // The caller waits on, or gets that failure from the future.
        }
    }
}
