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
import java.nio.file.attribute.BasicFileAttributes;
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
            String checksum = append(stream.input(), part.path(), file.length() - part.length());
            parts.complete(part);
            if (checksum == null) {
                checksum = FileHeader.of(file.name(), () -> Files.newInputStream(part.path()))
                        .checksum();
            }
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

    /**
     * Returns the checksum of the received bytes, if the file consists of exactly these. It does not after a resume, or
     * if another receiver in the same directory has written or replaced it.
     */
    private static @Nullable String append(InputStream in, Path part, long length) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        try (OutputStream out = new DigestOutputStream(
                Files.newOutputStream(part, StandardOpenOption.CREATE, StandardOpenOption.APPEND), digest)) {
            Object opened =
                    Files.readAttributes(part, BasicFileAttributes.class).fileKey();
            byte[] chunk = new byte[CHUNK_BYTES];
            for (long remaining = length; remaining > 0; ) {
                int count = in.read(chunk, 0, (int) Math.min(CHUNK_BYTES, remaining));
                if (count < 0) {
                    throw new EOFException("the other node ended the file " + remaining + " bytes too early");
                }
                out.write(chunk, 0, count);
                remaining -= count;
            }
            // While the file is open, no other one can get its key.
            BasicFileAttributes written = Files.readAttributes(part, BasicFileAttributes.class);
            boolean isUntouched = opened != null && opened.equals(written.fileKey()) && written.size() == length;
            return isUntouched ? HexFormat.of().formatHex(digest.digest()) : null;
        }
    }
}
