package io.barrel.p2p.file;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamOptions;
import io.barrel.p2p.stream.Streams;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;

/**
 * Sends files to other nodes. A file arrives complete and with the right checksum, or not at all. An interrupted
 * transfer resumes where it stopped if the file is sent again within a day; a node keeps the last 16 that were
 * interrupted, for each directory. Files are independent of each other, whatever their names and content. Thread-safe.
 */
public final class FileTransfer {

    private static final int CHUNK_BYTES = 64 << 10;

    /** The stream is idle while the other node computes the checksum of a long file, and while its handler works. */
    private static final Duration HANDLER_TIMEOUT = Duration.ofHours(1);

    private final Streams streams;

    /** Creates a file transfer that uses these streams. */
    public FileTransfer(Streams streams) {
        this.streams = streams;
    }

    /**
     * Accepts the files that other nodes send with a tag, until the subscription is closed.
     *
     * @param tag as of {@link Streams#accept}; no other stream may use it
     * @param directory holds files until the handler has them; for this tag and this node alone, created if missing
     * @param maxLength the maximum file size, in bytes; larger files are refused before they are sent
     * @throws IllegalArgumentException if the tag is out of bounds
     * @throws IllegalStateException if the tag has a handler already
     */
    public Subscription accept(String tag, Path directory, long maxLength, FileHandler handler) {
        return streams.accept(tag, new FileReceiver(directory, maxLength, handler));
    }

    /**
     * Sends a file. Blocks until the handler of the other node has handled it.
     *
     * @param to a member, which may be this node
     * @param tag the tag under which the other node accepts files
     * @param name for the other application, at most 3,000 bytes of UTF-8
     * @param content what is sent
     * @param progress gets how many bytes were sent, also in earlier attempts; called on this thread after each 64 KiB
     * @throws FileRefusedException if the other node refuses the file
     * @throws ReceiverFailedException if the handler or the disk of the other node fails
     * @throws StreamException if no stream can be opened, or it fails; send the file again to resume
     * @throws IOException if the content cannot be read
     * @throws IllegalArgumentException if the tag or the name is out of bounds
     */
    public void send(NodeId to, String tag, String name, FileContent content, LongConsumer progress)
            throws IOException {
        FileHeader file = FileHeader.of(name, content);
        try {
            transfer(to, tag, file, content, progress, true);
        } catch (StreamException e) {
            // The content may be read from another peer stream, whose failure is passed on unchanged.
            throw to.equals(e.node()) && tag.equals(e.tag()) ? ResetCode.explain(e, name) : e;
        }
    }

    /** As {@link #send(NodeId, String, String, FileContent, LongConsumer)}, without a progress callback. */
    public void send(NodeId to, String tag, String name, FileContent content) throws IOException {
        send(to, tag, name, content, sent -> {});
    }

    private void transfer(
            NodeId to, String tag, FileHeader file, FileContent content, LongConsumer progress, boolean mayStartOver)
            throws IOException {
        StreamOptions options = StreamOptions.builder()
                .context(file.context())
                .idleTimeout(HANDLER_TIMEOUT)
                .build();
        long resumedAt = 0;
        try (PeerStream stream = open(to, tag, options)) {
            resumedAt = FileResponse.read(stream, file.name());
            try (InputStream in = content.open()) {
                copy(in, stream, file, resumedAt, progress);
            }
            FileResponse.read(stream, file.name());
        } catch (FileRefusedException e) {
            if (!mayStartOver || resumedAt == 0 || e.reason() != FileFailure.CHECKSUM_MISMATCH) {
                throw e;
            }
            // A crash or another sender may have left a damaged beginning, which the receiver has deleted now.
            transfer(to, tag, file, content, progress, false);
        }
    }

    /** Leaves the stream unfinished if it fails, so that the other end does not take a part for the file. */
    private static void copy(InputStream in, PeerStream stream, FileHeader file, long begin, LongConsumer progress)
            throws IOException {
        in.skipNBytes(begin);
        byte[] chunk = new byte[CHUNK_BYTES];
        for (long sent = begin; sent < file.length(); ) {
            int count = in.read(chunk, 0, (int) Math.min(CHUNK_BYTES, file.length() - sent));
            if (count < 0) {
                throw new IOException("The file " + file.name() + " became shorter while it was sent");
            }
            stream.output().write(chunk, 0, count);
            sent += count;
            progress.accept(sent);
        }
        stream.output().close();
    }

    private PeerStream open(NodeId to, String tag, StreamOptions options) throws IOException {
        CompletableFuture<PeerStream> opened = streams.open(to, tag, options).toCompletableFuture();
        try {
            return opened.get();
        } catch (InterruptedException e) {
            opened.cancel(false);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a stream to " + to + " was opened");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StreamException failure) {
                throw failure;
            }
            throw new IOException("no stream to " + to + " could be opened", e);
        }
    }
}
