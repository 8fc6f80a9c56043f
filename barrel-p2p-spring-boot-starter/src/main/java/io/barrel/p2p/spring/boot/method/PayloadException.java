package io.barrel.p2p.spring.boot.method;

import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.base.text.Redaction;
import io.barrel.p2p.messaging.CodedException;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.spring.boot.internal.support.ConversionFailures;
import org.jspecify.annotations.Nullable;

/**
 * A payload does not fit the method. The message is one line of bounded length, so that senders cannot fill the log
 * with payloads and stack traces.
 */
public final class PayloadException extends Exception implements CodedException, Redaction.Redacted {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception. The message of the cause is appended to its own. Converters quote payloads, so unless
     * {@code barrel.p2p.map.show-values} is on, the cause is replaced by a copy that has only class names, stack traces
     * and the place in the payload.
     *
     * @param message must not quote the payload
     */
    public PayloadException(String message, @Nullable Throwable cause) {
        this(cause == null ? null : ConversionFailures.redact(cause), message);
    }

    private PayloadException(@Nullable Throwable redacted, String message) {
        super(LogSafeText.of(message + (redacted == null ? "" : ": " + redacted.getMessage())), redacted);
    }

    @Override
    public String errorCode() {
        return RemoteErrorException.PAYLOAD_REFUSED;
    }
}
