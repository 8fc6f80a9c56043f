package io.barrel.p2p.internal.runtime.loop;

import io.barrel.p2p.internal.base.concurrent.HandoffFuture;
import io.barrel.p2p.internal.protocol.rpc.Delivery;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call from another thread to the loop, with the future for its result. It finishes on the loop, or after the loop
 * has terminated. Unless the task {@linkplain Task#isDirect is direct}, the future is completed off the loop, and its
 * stages run in the handler context of the caller.
 *
 * @param <T> the result
 */
public final class LoopCall<T> extends LoopTask {

    private final Task<T> task;
    private final InFlightLimit limit;
    private final int size;
    private final HandoffFuture<T> future;

    private @Nullable Delivery handlerContext;

    /** The work of a call. */
    public interface Task<T> {

        /** The call is within its limit, so it may allocate memory. On the calling thread. */
        default void onAdmitted() {}

        /** Begins the task. On the loop; if it throws, the request fails with that. */
        void begin(LoopCall<T> request);

        /**
         * The exception for a call that is rejected because of a limit.
         *
         * @param limit the reason, such as {@code 64 joins are in flight already}
         */
        Exception rejectedException(String limit);

        /** The exception for a call that is pending when the node stops. */
        Exception stoppedException();

        /**
         * Whether the future is like a stage that depends on the request: cancelling it does not end the request, and
         * failures come in a {@link CompletionException}.
         */
        default boolean isDetached() {
            return false;
        }

        /** Whether cancelling the future ends the call. If not, it holds its permit until the task ends it. */
        default boolean isCancellable() {
            return !isDetached();
        }

        /**
         * Whether the application never gets the future. It then completes on the loop, and so does not wait for a
         * thread that the application's callbacks may occupy.
         */
        default boolean isDirect() {
            return false;
        }

        /** The caller does not wait any more. On the loop. */
        default void onCancelled() {}

        /** A task composed of these functions. */
        static <T> Task<T> of(
                Consumer<LoopCall<T>> begin, Function<String, Exception> refused, Supplier<Exception> stopped) {
            return new Task<>() {
                @Override
                public void begin(LoopCall<T> request) {
                    begin.accept(request);
                }

                @Override
                public Exception rejectedException(String limit) {
                    return refused.apply(limit);
                }

                @Override
                public Exception stoppedException() {
                    return stopped.get();
                }
            };
        }
    }

    /**
     * A request that the current thread makes.
     *
     * @param limit gets its permit back when the request has ended
     * @param size in bytes
     */
    LoopCall(LoopCallQueue requests, Task<T> task, InFlightLimit limit, int size) {
        // A stage notices that the future is cancelled.
        this(requests, task, limit, size, new HandoffFuture<>(task.isCancellable() ? 1 : 0));
    }

    /**
     * A request for which there is a future already.
     *
     * @param limit gets its permit back when the request has ended
     * @param size in bytes
     */
    public LoopCall(LoopCallQueue requests, Task<T> task, InFlightLimit limit, int size, HandoffFuture<T> future) {
        super(requests);
        this.task = task;
        this.limit = limit;
        this.size = size;
        this.handlerContext = HandlerContext.current();
        this.future = future;
        future.beginCall();
    }

    /** A future that has failed, as that of a request. */
    static <T> CompletableFuture<T> failed(Task<T> task, Throwable failure) {
        return CompletableFuture.failedFuture(wrap(task, failure));
    }

    private static Throwable wrap(Task<?> task, Throwable failure) {
        return task.isDetached() ? new CompletionException(failure) : failure;
    }

    CompletableFuture<T> future() {
        return future;
    }

    /** Starts the task on the loop. An {@link Error} is rethrown, so that the loop sees it. */
    @Override
    public void run() {
        try {
            task.begin(this);
        } catch (Error e) {
            fail(e);
            throw e;
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /** Completes the request. */
    public void complete(@Nullable T value) {
        if (markDone()) {
            dispatch(completion(() -> completeFuture(value, null)));
        }
    }

    /**
     * Completes the request, and runs a task when the stages that depend on the future have run, or at once if the
     * request has ended already. Any thread may run it.
     */
    public void complete(T value, Runnable then) {
        if (markDone()) {
            dispatch(completion(() -> {
                try {
                    completeFuture(value, null);
                } finally {
                    then.run();
                }
            }));
        } else {
            then.run();
        }
    }

    /** Fails the request. */
    public void fail(Throwable failure) {
        if (markDone()) {
            dispatch(completion(() -> completeFuture(null, failure)));
        }
    }

    /** Hands the completion to the waiting thread, or else runs it off the loop. */
    private void dispatch(Runnable completion) {
        if (task.isDirect()) {
            completion.run();
        } else if (!future.tryHandOff(completion)) {
            completeOffLoop(future, future.queue(completion));
        }
    }

    private void completeFuture(@Nullable T value, @Nullable Throwable failure) {
        // Released first, so that the caller may make the next request at once.
        limit.release(size);
        if (failure == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(wrap(task, failure));
        }
    }

    /** Fails the request because the node stops. */
    @Override
    protected void stop() {
        fail(task.stoppedException());
    }

    /** The future was cancelled, so the request has no result. */
    void onCancelled() {
        if (markDone()) {
            limit.release(size);
            task.onCancelled();
        }
    }

    private Runnable completion(Runnable complete) {
        Delivery sender = handlerContext;
        handlerContext = null;
        return sender == null ? complete : HandlerContext.within(sender, complete);
    }
}
