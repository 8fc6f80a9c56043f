package io.barrel.p2p.internal.client.stream;

import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import io.barrel.p2p.internal.protocol.stream.StreamFutures;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Reads a stream and blocks until there is something. Any thread may read; a lock admits one at a time. */
final class PeerInputStream extends InputStream {

    private final StreamChannel channel;
    private final Lock reading = new ReentrantLock();
    private final Deque<ByteBuffer> buffered = new ArrayDeque<>();
    private boolean ended;

    /** The pending read. If the application is interrupted, its next read gets the result. */
    private @Nullable CompletableFuture<List<ByteBuffer>> next;

    PeerInputStream(StreamChannel channel) {
        this.channel = channel;
    }

    @Override
    public int read() throws IOException {
        lock();
        try {
            return fill() ? Byte.toUnsignedInt(buffered.element().get()) : -1;
        } finally {
            reading.unlock();
        }
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (length == 0) {
            return 0;
        }
        lock();
        try {
            return take(into, offset, length);
        } finally {
            reading.unlock();
        }
    }

    private int take(byte[] into, int offset, int length) throws IOException {
        int read = 0;
        while (read < length && (read == 0 ? fill() : refill())) {
            ByteBuffer first = buffered.element();
            int size = Math.min(length - read, first.remaining());
            first.get(into, offset + read, size);
            read += size;
        }
        return read == 0 ? -1 : read;
    }

    /** Takes the lock. An interrupted thread gets it if it is free, but does not wait for another reader. */
    private void lock() throws InterruptedIOException {
        if (reading.tryLock()) {
            return;
        }
        try {
            reading.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while another thread read the stream");
        }
    }

    /** Waits for bytes; false at the end of the stream. */
    private boolean fill() throws IOException {
        while (!hasBuffered() && !ended) {
            CompletableFuture<List<ByteBuffer>> pending = next == null ? channel.readDirect() : next;
            next = pending;
            List<ByteBuffer> received = StreamFutures.await(pending);
            next = null;
            ended = received.isEmpty();
            buffered.addAll(received);
        }
        return hasBuffered();
    }

    /** Takes further bytes if they have arrived, so that one read returns all that {@link #available} has counted. */
    private boolean refill() {
        try {
            return hasBuffered() || (channel.unread() > 0 && fill());
        } catch (IOException e) {
            // The caller first gets the bytes that it has read. The failed future or the interrupt stays for its next
            // read.
            return false;
        }
    }

    private boolean hasBuffered() {
        while (!buffered.isEmpty() && !buffered.element().hasRemaining()) {
            channel.release(buffered.remove());
        }
        return !buffered.isEmpty();
    }

    @Override
    public int available() {
        if (!reading.tryLock()) {
            return 0;
        }
        try {
            List<ByteBuffer> pending =
                    next != null && next.isDone() && !next.isCompletedExceptionally() ? next.join() : List.of();
            return remaining(buffered) + remaining(pending) + channel.unread();
        } finally {
            reading.unlock();
        }
    }

    private static int remaining(Collection<ByteBuffer> buffers) {
        return buffers.stream().mapToInt(ByteBuffer::remaining).sum();
    }
}
