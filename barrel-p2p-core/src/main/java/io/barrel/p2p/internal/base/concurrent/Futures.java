package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Passes on the outcomes of stages. Stateless; any thread. */
public final class Futures {

    private Futures() {}

    /** Completes a future with the failure, made printable, if there is one, and otherwise with the value. */
    public static <T extends @Nullable Object> void complete(
            CompletableFuture<T> future, T value, @Nullable Throwable failure) {
        if (failure == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(Throwables.printable(failure));
        }
    }

    /** Completes a future as a stage completes. */
    @SuppressWarnings("FutureReturnValueIgnored") // it completes the other future
    public static <T extends @Nullable Object> void relay(CompletionStage<T> from, CompletableFuture<T> to) {
        // Unlike whenComplete, handle does not print the failure.
        from.handle((value, failure) -> {
            complete(to, value, failure);
            return null;
        });
    }

    /** Cancels the second future if the first is cancelled. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback cannot fail
    public static void propagateCancellation(CompletableFuture<?> from, CompletableFuture<?> to) {
        from.whenComplete((value, failure) -> {
            if (from.isCancelled()) {
                to.cancel(true);
            }
        });
    }

    /** The failure without the {@link CompletionException} that a dependent stage adds. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
