package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.stream.PeerStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * Splits long writes into chunks, so that little is copied at once. If the application continues before a write is
 * complete, its rest is written first, so that all bytes are sent in order. Any thread may call it, and its monitor
 * guards the last write.
 */
public final class ChunkedWriter {

    /** Max bytes that are written at once. */
    private static final int MAX_CHUNK_BYTES = 256 << 10;

    private final StreamChannel channel;

    /** The rest of the last write. */
    private ByteBuffer rest = ByteBuffer.allocate(0);

    /** The last part that was written. */
    private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

    public ChunkedWriter(StreamChannel channel) {
        this.channel = channel;
    }

    /** See {@link PeerStream#write}. */
    public synchronized CompletableFuture<Void> write(ByteBuffer content) {
        writeRest();
        rest = content.duplicate();
        writeChunk();
        // A copy, because a future that the caller cancels would not write the next chunk.
        return rest.hasRemaining() ? completion(rest).copy() : written;
    }

    /** See {@link PeerStream#finish}. */
    public synchronized CompletableFuture<Void> finish() {
        writeRest();
        return channel.finish();
    }

    private void writeRest() {
        while (rest.hasRemaining()) {
            writeChunk();
            if (written.isCompletedExceptionally()) {
                // Too much is in flight: the stream fails, and takes nothing more.
                rest.position(rest.limit());
            }
        }
    }

    private void writeChunk() {
        int length = Math.min(rest.remaining(), MAX_CHUNK_BYTES);
        ByteBuffer part = rest.slice(rest.position(), length);
        rest.position(rest.position() + length);
        written = channel.write(part);
    }

    /** Completes when nothing is left of a write. */
    private CompletableFuture<Void> completion(ByteBuffer content) {
        return content.hasRemaining() ? written.thenCompose(done -> next(content)) : written;
    }

    private synchronized CompletableFuture<Void> next(ByteBuffer content) {
        if (content.hasRemaining()) {
            writeChunk();
        }
        return completion(content);
    }
}
