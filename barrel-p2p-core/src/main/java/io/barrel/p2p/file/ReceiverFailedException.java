package io.barrel.p2p.file;

import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;

/**
 * The receiver's handler or disk failed; its log has the cause. A retry may succeed. As for any stream whose handler
 * fails, {@link #failure} is {@link StreamFailure#RESET} and {@link #code} is {@link PeerStream#FAILED}.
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
