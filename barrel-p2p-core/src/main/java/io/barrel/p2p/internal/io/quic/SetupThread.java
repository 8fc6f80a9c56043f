package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.concurrent.JoinableThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Calls Netty on a thread that ends with the call. Netty leaves thread-local values on each thread that sets up a
 * channel or a TLS context, and on a thread of a servlet container they would pin the application's class loader.
 * Removing them afterwards would also remove those of the application's own use of Netty.
 */
final class SetupThread {

    private static final long JOIN_MILLIS = 1_000;

    private SetupThread() {}

    /** Waits for the result, also if the caller is interrupted, and throws what the task throws. */
    static <T> T call(Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        JoinableThreads threads = JoinableThreads.daemons("barrel-p2p-setup");
        threads.newThread(() -> {
                    try {
                        result.complete(task.get());
                    } catch (Throwable e) {
                        result.completeExceptionally(new CompletionException(e));
                    }
                })
                .start();
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        } finally {
            threads.join(JOIN_MILLIS);
        }
    }
}
