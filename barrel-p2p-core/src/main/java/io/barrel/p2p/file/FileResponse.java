package io.barrel.p2p.file;

import io.barrel.p2p.stream.PeerStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Locale;

/** The response of the receiver of a file: a status byte, and a number whose meaning depends on it. */
enum FileResponse {
    /** Continue; the number is the offset to resume from. */
    CONTINUE(0, FileFailure.UNKNOWN, ""),
    /** The file is too long; the number is the greatest length that the receiver accepts. */
    TOO_LONG(1, FileFailure.TOO_LARGE, "it accepts files of up to %,d bytes"),
    /** The content has another checksum than was announced. Code 2 is reserved. */
    CHANGED(3, FileFailure.CHECKSUM_MISMATCH, "the checksum does not match: its content changed while it was sent");

    private final int code;
    private final FileFailure reason;
    private final String detail;

    FileResponse(int code, FileFailure reason, String detail) {
        this.code = code;
        this.reason = reason;
        this.detail = detail;
    }

    void write(OutputStream out, long number) throws IOException {
        out.write(ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) code)
                .putLong(number)
                .array());
    }

    /**
     * Returns the number if the receiver continues.
     *
     * @throws FileRefusedException if it does not
     */
    static long read(PeerStream stream, String name) throws IOException {
        DataInputStream in = new DataInputStream(stream.input());
        int response = in.readUnsignedByte();
        long number = in.readLong();
        if (response == CONTINUE.code && number >= 0) {
            return number;
        }
        for (FileResponse known : values()) {
            if (known != CONTINUE && known.code == response) {
                throw new FileRefusedException(
                        known.reason, name, stream.node(), String.format(Locale.ROOT, known.detail, number));
            }
        }
        throw new FileRefusedException(
                FileFailure.UNKNOWN, name, stream.node(), "for a reason that this version does not know");
    }
}
