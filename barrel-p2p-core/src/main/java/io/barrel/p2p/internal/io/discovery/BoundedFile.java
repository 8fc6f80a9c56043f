package io.barrel.p2p.internal.io.discovery;

import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.wire.MalformedInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/** Reads small text files without trusting their size. */
public final class BoundedFile {

    private BoundedFile() {}

    /**
     * The text of a file in UTF-8.
     *
     * @throws IOException if it cannot be read, has more than {@code maxBytes} or is not UTF-8
     */
    public static String read(Path file, int maxBytes, OpenOption... options) throws IOException {
        try (InputStream in = Files.newInputStream(file, options)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new IOException(file + " has more than " + maxBytes + " bytes");
            }
            return UserText.decode(bytes);
        } catch (MalformedInputException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
