package io.barrel.p2p.stream;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * Splits long writes into chunks, so that little is copied at once. If the application continues before a write is
 * complete, its rest is written first, so that all bytes are sent in order. Any thread.
 */
final class LongWrites {

    /** Max bytes that are written at once. */
    private static final int MOST = 256 << 10;

    private final StreamLine line;

    /** The rest of the last write. */
    private ByteBuffer rest = ByteBuffer.allocate(0);

    /** The last part that was written. */
    private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

    LongWrites(StreamLine line) {
        this.line = line;
    }

    /** See {@link PeerStream#write}. */
    synchronized CompletableFuture<Void> write(ByteBuffer content) {
        writeRest();
        rest = content.duplicate();
        writePart();
        return whole(rest);
    }

    /** See {@link PeerStream#finish}. */
    synchronized CompletableFuture<Void> finish() {
        writeRest();
        return line.finish();
    }

    private void writeRest() {
        while (rest.hasRemaining()) {
            writePart();
            if (written.isCompletedExceptionally()) {
                // Too much is in flight: the stream fails, and takes nothing more.
                rest.position(rest.limit());
            }
        }
    }

    private void writePart() {
        int length = Math.min(rest.remaining(), MOST);
        ByteBuffer part = rest.slice(rest.position(), length);
        rest.position(rest.position() + length);
        written = line.write(part);
    }

    /** Completes when nothing is left of a write. */
    private CompletableFuture<Void> whole(ByteBuffer content) {
        return content.hasRemaining() ? written.thenCompose(done -> next(content)) : written;
    }

    private synchronized CompletableFuture<Void> next(ByteBuffer content) {
        if (content.hasRemaining()) {
            writePart();
        }
        return whole(content);
    }
}
