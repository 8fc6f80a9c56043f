package io.barrel.p2p.spring.boot.method;

import io.barrel.p2p.internal.base.InternalApi;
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

    private final boolean refusal;

    /**
     * Creates an exception. The message of the cause is appended to its own. Converters quote payloads, so unless
     * {@code barrel.p2p.map.show-values} is on, the cause is replaced by a copy that has only class names, stack traces
     * and the place in the payload.
     *
     * @param message must not quote the payload
     */
    public PayloadException(String message, @Nullable Throwable cause) {
        this(cause == null ? null : ConversionFailures.redact(cause), message, true);
    }

    private PayloadException(@Nullable Throwable redacted, String message, boolean refusal) {
        super(LogSafeText.of(message + (redacted == null ? "" : ": " + redacted.getMessage())), redacted);
        this.refusal = refusal;
    }

    /**
     * For a reply or a stored value that application code reads. If a handler fails with this exception, it has run, so
     * its call must not count as refused and be repeated elsewhere.
     *
     * @hidden
     */
    @InternalApi
    public static PayloadException ofResult(String message, @Nullable Throwable cause) {
        return new PayloadException(cause == null ? null : ConversionFailures.redact(cause), message, false);
    }

    @Override
    public String errorCode() {
        return refusal ? RemoteErrorException.PAYLOAD_REFUSED : PayloadException.class.getName();
    }
}
