package io.barrel.p2p.file;

import java.io.IOException;
import java.io.InputStream;

/**
 * What a file contains. It is read for its checksum, and again to send it; a third time if a resumed transfer has to
 * start over. For example, {@code resource::getInputStream} implements this interface.
 */
@FunctionalInterface
public interface FileContent {

    /** Opens a stream from the first byte, with the same bytes each time. {@link FileTransfer} closes the stream. */
    InputStream open() throws IOException;
}
