package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.HandoffFuture;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads the reply to a request.
 *
 * @param <T> the type as which it is read
 */
@FunctionalInterface
public interface ReplyReader<T> {

    /** Reads a reply. */
    @Nullable
    T read(ByteBuffer reply) throws Exception;

    /**
     * Reads a reply when it arrives.
     *
     * @return completes with the result, or fails if the request or reading does. Cancelling it cancels the request
     */
    static <T> CompletableFuture<@Nullable T> from(CompletionStage<ByteBuffer> request, ReplyReader<T> reading) {
        return from(request, reading, UnaryOperator.identity());
    }

    /**
     * As above, but translates the failure of the request.
     *
     * @param failing translates the failure of the request into that of the result
     */
    static <T> CompletableFuture<@Nullable T> from(
            CompletionStage<ByteBuffer> request, ReplyReader<T> reading, UnaryOperator<Throwable> failing) {
        CompletableFuture<@Nullable T> result = HandoffFuture.dependentOn(request);
        request.whenComplete((reply, failure) -> ApplicationCode.run(
                () -> {
                    if (failure != null) {
                        throw failing.apply(cause(failure));
                    }
                    result.complete(reading.read(reply));
                },
                result::completeExceptionally));
        return result;
    }

    /** The failure without the {@code CompletionException} that a dependent stage adds. */
    static Throwable cause(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause != null && (failure instanceof CompletionException || failure instanceof ExecutionException)
                ? cause
                : failure;
    }
}
