package io.barrel.p2p.file;

import io.barrel.p2p.file.PartialFiles.Part;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamHandler;
import io.barrel.p2p.text.ShownText;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutionException;

/** Receives files and passes them to a handler, each independently of the others. What it throws is logged by its caller. */
final class IncomingFiles implements StreamHandler {

    private static final int PIECE = 64 << 10;

    private final PartialFiles parts;
    private final long maxLength;
    private final FileHandler handler;

    IncomingFiles(Path directory, long maxLength, FileHandler handler) {
        this.parts = new PartialFiles(directory);
        this.maxLength = maxLength;
        this.handler = handler;
    }

    @Override
    public void onStream(PeerStream stream) throws IOException, InterruptedException, ExecutionException {
        Announcement file = Announcement.read(stream.context());
        if (file.length() > maxLength) {
            Answer.TOO_LONG.write(stream.output(), maxLength);
            return;
        }
        try {
            receive(stream, file).write(stream.output(), file.length());
        } catch (ExecutionException e) {
            ResetCode.HANDLER.reset(stream);
            throw e;
        } catch (StreamException | EOFException | InterruptedIOException e) {
            // The stream has failed, not the disk.
            throw e;
        } catch (IOException e) {
            ResetCode.DISK.reset(stream);
            throw new IOException("the file " + ShownText.of(file.name()) + " could not be stored", e);
        }
    }

    /** Returns the final response. */
    private Answer receive(PeerStream stream, Announcement file)
            throws IOException, InterruptedException, ExecutionException {
        Part part = parts.acquire(stream.node(), file);
        try {
            Answer.GO_ON.write(stream.output(), part.length());
            append(stream.input(), part.path(), file.length() - part.length());
            parts.complete(part);
            if (!Announcement.of(file.name(), () -> Files.newInputStream(part.path()))
                    .equals(file)) {
                return Answer.CHANGED;
            }
            handle(new ReceivedFile(stream.node(), file.name(), part.path(), file.length()));
            return Answer.GO_ON;
        } finally {
            parts.release(part);
        }
    }

    /** Wraps what the handler throws, which may look like a failure of the stream or the disk. */
    private void handle(ReceivedFile file) throws ExecutionException {
        try {
            handler.onFile(file);
        } catch (Throwable e) {
            throw new ExecutionException("the handler threw on the file " + ShownText.of(file.name()), e);
        }
    }

    private static void append(InputStream in, Path part, long length) throws IOException {
        try (OutputStream out = Files.newOutputStream(part, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            byte[] piece = new byte[PIECE];
            for (long left = length; left > 0; ) {
                int count = in.read(piece, 0, (int) Math.min(PIECE, left));
                if (count < 0) {
                    throw new EOFException("the other node ended the file " + left + " bytes too early");
                }
                out.write(piece, 0, count);
                left -= count;
            }
        }
    }
}
