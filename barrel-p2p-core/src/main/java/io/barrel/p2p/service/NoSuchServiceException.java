package io.barrel.p2p.service;

/** No live member offers a service. */
public final class NoSuchServiceException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** An exception without a further reason. */
    public NoSuchServiceException(String service) {
        super("No member that is alive offers " + service
                + ": register it on one of them, or wait for its ServiceRegistered event");
    }

    /** With the reason why this node knows no member that offers it. */
    public NoSuchServiceException(String service, String reason) {
        super("Cannot call " + service + ": " + reason);
    }
}
