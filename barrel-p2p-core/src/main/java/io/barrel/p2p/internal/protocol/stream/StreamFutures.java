package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.stream.StreamException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Waits for futures as streams of {@code java.io} do. Stateless; any thread. */
public final class StreamFutures {

    private StreamFutures() {}

    /** The result of a future, for which the calling thread waits. */
    public static <T> T await(CompletableFuture<T> future) throws IOException {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            InterruptedIOException interrupted = new InterruptedIOException("interrupted while waiting for a stream");
            interrupted.initCause(e);
            throw interrupted;
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof StreamException failure) {
                // Each thread gets a copy of the exception, with its own stack trace.
                throw copyOf(failure);
            }
            throw new IOException(cause.getMessage(), cause);
        }
    }

    private static StreamException copyOf(StreamException failure) {
        StreamException thrown = new StreamException(
                failure.failure(),
                failure.node(),
                failure.tag(),
                failure.code(),
                failure.confirmedBytes(),
                String.valueOf(failure.getMessage()));
        thrown.initCause(failure);
        return thrown;
    }
}
