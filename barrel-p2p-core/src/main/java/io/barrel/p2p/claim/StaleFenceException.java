package io.barrel.p2p.claim;

/**
 * A resource refused a caller because it has already seen a greater fencing token: another holder has taken over. The
 * caller has changed nothing.
 */
public final class StaleFenceException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Fence recorded;

    /**
     * Creates the exception.
     *
     * @param message which resource refused which node, and what can be done
     * @param recorded the greatest fencing token that the resource has seen
     */
    public StaleFenceException(String message, Fence recorded) {
        super(message);
        this.recorded = recorded;
    }

    /** The greatest fencing token that the resource has seen. */
    public Fence recorded() {
        return recorded;
    }
}
