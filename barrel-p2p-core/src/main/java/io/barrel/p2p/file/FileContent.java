package io.barrel.p2p.file;

import java.io.IOException;
import java.io.InputStream;

/**
 * What a file contains. It is read for its checksum, and again to send it; a third time if a resumed transfer has to
 * start over. {@code resource::getInputStream} is one.
 */
@FunctionalInterface
public interface FileContent {

    /** Opens it at its first byte, with the same bytes each time. {@link FileTransfer} closes it. */
    InputStream open() throws IOException;
}
