package io.barrel.p2p.file;

import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;

/** Reset codes of a failed receiver. Unlike a {@link FileResponse}, a reset reaches a sender still writing. */
enum ResetCode {
    /** The code of any stream whose handler throws. */
    UNSPECIFIED(
            PeerStream.FAILED, FileFailure.UNKNOWN, "its handler threw an exception, or it could not store the file"),
    HANDLER(2, FileFailure.HANDLER_FAILED, "its handler threw an exception"),
    DISK(3, FileFailure.DISK_FAILED, "it could not store it on its disk");

    private final int code;
    private final FileFailure reason;
    private final String detail;

    ResetCode(int code, FileFailure reason, String detail) {
        this.code = code;
        this.reason = reason;
        this.detail = detail;
    }

    void reset(PeerStream stream) {
        stream.reset(code);
    }

    /** What the failure of its stream means for a file. */
    static StreamException explain(StreamException failure, String name) {
        for (ResetCode known : values()) {
            if (known.code == failure.code()) {
                return new ReceiverFailedException(known.reason, name, failure, known.detail);
            }
        }
        return failure;
    }
}
