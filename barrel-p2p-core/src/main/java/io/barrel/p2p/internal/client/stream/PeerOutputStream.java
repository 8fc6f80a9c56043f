package io.barrel.p2p.internal.client.stream;

import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import io.barrel.p2p.internal.protocol.stream.StreamFutures;
import io.barrel.p2p.stream.PeerStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Writes a stream and blocks while the other side does not read. Some writes are under way while the application
 * prepares the next one. The loop completes them in order, so it is enough to wait for the last. For one thread at a
 * time.
 */
final class PeerOutputStream extends OutputStream {

    /** The maximum bytes of one write, and the bytes in flight at which a write blocks. */
    private static final int MAX_WRITE_BYTES = 256 << 10;

    /** The minimum bytes that a write counts for, so that not too many small ones are in flight. */
    private static final int MIN_WRITE_COST = 1 << 10;

    private final StreamChannel channel;
    private CompletableFuture<?> written = CompletableFuture.completedFuture(null);
    private int inFlight;
    private boolean closed;

    /** Whether a write was interrupted, so that bytes are missing. */
    private boolean incomplete;

    /** Whether a write failed after a part of it was sent. A retry sends that part twice. */
    private boolean torn;

    PeerOutputStream(StreamChannel channel) {
        this.channel = channel;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] content, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, content.length);
        if (closed) {
            throw new IOException("this direction of the stream has been closed");
        }
        int done = 0;
        try {
            for (; done < length; done += MAX_WRITE_BYTES) {
                send(ByteBuffer.wrap(content, offset + done, Math.min(MAX_WRITE_BYTES, length - done)));
            }
        } finally {
            torn |= done > 0 && done < length;
        }
    }

    private void send(ByteBuffer content) throws IOException {
        if (inFlight >= MAX_WRITE_BYTES || written.isCompletedExceptionally()) {
            incomplete = true;
            StreamFutures.await(written);
            incomplete = false;
            inFlight = 0;
        }
        inFlight += Math.max(MIN_WRITE_COST, content.remaining());
        written = channel.writeDirect(content);
    }

    /** Ends this direction of the stream. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // PeerStream.finish reports the outcome
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            if (incomplete || torn) {
                // The other application must not take what it got for the whole.
                channel.reset(PeerStream.FAILED);
                return;
            }
            StreamFutures.await(written);
            channel.finish();
        }
    }
}
