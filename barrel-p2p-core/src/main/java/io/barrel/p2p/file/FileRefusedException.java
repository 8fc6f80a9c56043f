package io.barrel.p2p.file;

import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;

/** The receiver refused a file, and did not call its handler. The message names file, node and reason, on one line. */
public final class FileRefusedException extends IOException {

    private static final long serialVersionUID = 1L;

    private final FileFailure reason;

    FileRefusedException(FileFailure reason, String name, NodeId node, String detail) {
        super("The file " + LogSafeText.of(name) + " was refused by " + node + ": " + detail);
        this.reason = reason;
    }

    /** {@link FileFailure#TOO_LARGE}, {@link FileFailure#CHECKSUM_MISMATCH} or {@link FileFailure#UNKNOWN}. */
    public FileFailure reason() {
        return reason;
    }
}
