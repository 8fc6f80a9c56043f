package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.concurrent.Throwables;
import io.barrel.p2p.internal.base.text.Redaction;
import io.barrel.p2p.internal.client.ErrorPayloadException;
import io.barrel.p2p.messaging.CodedException;
import io.barrel.p2p.messaging.RemoteErrorException;
import java.nio.ByteBuffer;

/**
 * The failure of a handler.
 *
 * @param thrown the exception, for the log
 * @param text the reason, as text for the caller
 * @param error the code that callers get as {@link RemoteErrorException#error}
 * @param payload further details for the caller
 */
record HandlerFailure(Throwable thrown, String text, String error, ByteBuffer payload) {

    private static final int MAX_CAUSES = 10;

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0).asReadOnlyBuffer();

    static HandlerFailure of(Throwable thrown) {
        Throwable failure = Futures.cause(Throwables.original(thrown));
        if (failure instanceof ErrorPayloadException detailed && detailed.getCause() != null) {
            boolean fits = detailed.payload().remaining() <= ErrorPayloadException.MAX_PAYLOAD;
            return of(detailed.getCause(), fits ? detailed.payload().asReadOnlyBuffer() : EMPTY);
        }
        return of(failure, EMPTY);
    }

    private static HandlerFailure of(Throwable original, ByteBuffer payload) {
        Throwable failure = Throwables.printable(original);
        if (isRequestCycle(failure)) {
            // Each handler would add the message of the next one, and the reason would be cut off at the end.
            return new HandlerFailure(
                    failure,
                    "handlers are deadlocked: their requests form a cycle",
                    RemoteErrorException.ENDLESS,
                    payload);
        }
        String type = Redaction.className(failure);
        String error = original instanceof CodedException coded
                ? ApplicationCode.call(coded::errorCode, unreadable -> type)
                : type;
        return new HandlerFailure(failure, failure.toString(), error, payload);
    }

    private static boolean isRequestCycle(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
            if (cause instanceof RemoteErrorException remote && remote.error().equals(RemoteErrorException.ENDLESS)) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }
}
