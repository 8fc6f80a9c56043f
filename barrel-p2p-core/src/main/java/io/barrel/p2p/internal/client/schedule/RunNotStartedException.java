package io.barrel.p2p.internal.client.schedule;

/** A run failed before entering application code, so it uses up no attempt. Whoever throws it reports the cause. */
public final class RunNotStartedException extends Exception {

    private static final long serialVersionUID = 1L;

    public RunNotStartedException(Throwable cause) {
        super(cause);
    }
}
