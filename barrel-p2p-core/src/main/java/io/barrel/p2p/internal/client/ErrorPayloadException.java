package io.barrel.p2p.internal.client;

import io.barrel.p2p.messaging.RemoteErrorException;
import java.nio.ByteBuffer;

/** Wraps the failure of a handler, its {@linkplain #getCause cause}, with an error payload for the caller. */
public final class ErrorPayloadException extends Exception {

    private static final long serialVersionUID = 1L;

    /** The largest payload, in bytes. */
    public static final int MAX_PAYLOAD = 64 << 10;

    private final transient ByteBuffer payload;

    /**
     * A failure with these details.
     *
     * @param payload for {@link RemoteErrorException#payload}, at most {@link #MAX_PAYLOAD} bytes; must not be changed
     *     any more
     */
    public ErrorPayloadException(Throwable cause, ByteBuffer payload) {
        super(null, cause, false, false);
        this.payload = payload;
    }

    /** The details for callers. */
    public ByteBuffer payload() {
        return payload;
    }
}
