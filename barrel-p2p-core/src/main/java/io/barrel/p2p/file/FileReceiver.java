package io.barrel.p2p.file;

import io.barrel.p2p.file.PartialFiles.Part;
import io.barrel.p2p.internal.base.Sha256;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamHandler;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Receives files and passes them to a handler, each independently. What it throws is logged by its caller. */
final class FileReceiver implements StreamHandler {

    private static final int CHUNK_BYTES = 64 << 10;

    private final PartialFiles parts;
    private final long maxLength;
    private final FileHandler handler;

    FileReceiver(Path directory, long maxLength, FileHandler handler) {
        this.parts = new PartialFiles(directory);
        this.maxLength = maxLength;
        this.handler = handler;
    }

    @Override
    public void onStream(PeerStream stream) throws IOException, InterruptedException, ExecutionException {
        FileHeader file = FileHeader.read(stream.context());
        if (file.length() > maxLength) {
            FileResponse.TOO_LONG.write(stream.output(), maxLength);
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
            throw new IOException("the file " + LogSafeText.of(file.name()) + " could not be stored", e);
        }
    }

    /** Returns the final response. */
    private FileResponse receive(PeerStream stream, FileHeader file)
            throws IOException, InterruptedException, ExecutionException {
        Part part = parts.acquire(stream.node(), file);
        try {
            FileResponse.CONTINUE.write(stream.output(), part.length());
            String checksum = append(stream.input(), part, file.length() - part.length());
            parts.complete(part);
            if (!checksum.equals(file.checksum())) {
                return FileResponse.CHANGED;
            }
            handle(new ReceivedFile(stream.node(), file.name(), part.path(), file.length()));
            return FileResponse.CONTINUE;
        } finally {
            parts.release(part);
        }
    }

    /** Wraps what the handler throws, which may look like a failure of the stream or the disk. */
    private void handle(ReceivedFile file) throws ExecutionException {
        Throwable failure = ApplicationCode.<@Nullable Throwable>call(
                () -> {
                    handler.onFile(file);
                    return null;
                },
                thrown -> thrown);
        if (failure != null) {
            throw new ExecutionException("the handler threw on the file " + LogSafeText.of(file.name()), failure);
        }
    }

    /** Returns the checksum of the whole file. */
    private static String append(InputStream in, Part part, long length) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        if (part.length() > 0) {
            Files.copy(part.path(), new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        }
        try (OutputStream out = new DigestOutputStream(
                Files.newOutputStream(part.path(), StandardOpenOption.CREATE, StandardOpenOption.APPEND), digest)) {
            byte[] chunk = new byte[CHUNK_BYTES];
            for (long remaining = length; remaining > 0; ) {
                int count = in.read(chunk, 0, (int) Math.min(CHUNK_BYTES, remaining));
                if (count < 0) {
                    throw new EOFException("the other node ended the file " + remaining + " bytes too early");
                }
                out.write(chunk, 0, count);
                remaining -= count;
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
