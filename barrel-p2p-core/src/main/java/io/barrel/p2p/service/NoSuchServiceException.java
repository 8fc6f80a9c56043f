package io.barrel.p2p.service;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.base.text.LogSafeText;

/** No live member offers a service. */
public final class NoSuchServiceException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** An exception without a further reason. */
    public NoSuchServiceException(String service) {
        super(
                "No member that is alive offers " + LogSafeText.of(service)
                        + ": register it on one of them (in Spring, with"
                        + " @P2pService on the class of a bean, such as a @Component), or wait for its ServiceRegistered event");
    }

    /** With the reason why this node knows no member that offers it. */
    public NoSuchServiceException(String service, String reason) {
        super("Cannot call " + LogSafeText.of(service) + ": " + reason);
    }

    private NoSuchServiceException(NoSuchServiceException original, String hint) {
        super(original.getMessage() + hint);
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public NoSuchServiceException withHint(String hint) {
        return hint.isEmpty() ? this : new NoSuchServiceException(this, hint);
    }
}
