package io.barrel.p2p.file;

import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;

/**
 * The handler or the disk of the receiver failed; the cause is in the log of that node. Sending the file again may succeed. As for
 * any stream whose handler fails, {@link #failure} is {@link StreamFailure#RESET} and {@link #code} is {@link PeerStream#FAILED}.
 */
public final class ReceiverFailedException extends StreamException {

    private static final long serialVersionUID = 1L;

    private final FileFailure reason;

    ReceiverFailedException(FileFailure reason, String name, StreamException reset, String detail) {
        super(
                StreamFailure.RESET,
                reset.node(),
                reset.tag(),
                PeerStream.FAILED,
                reset.confirmedBytes(),
                "The file " + LogSafeText.of(name) + " was not accepted by " + reset.node() + ": " + detail
                        + "; see the log there");
        this.reason = reason;
    }

    /** {@link FileFailure#HANDLER_FAILED}, {@link FileFailure#DISK_FAILED} or {@link FileFailure#UNKNOWN}. */
    public FileFailure reason() {
        return reason;
    }
}
