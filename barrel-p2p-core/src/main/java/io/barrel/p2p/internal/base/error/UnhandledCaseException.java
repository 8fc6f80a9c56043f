package io.barrel.p2p.internal.base.error;

/** No branch handles a value of a sealed type: a defect of this program. */
public final class UnhandledCaseException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    /** Names the type of the value, but not its content. */
    public UnhandledCaseException(Object value) {
        super("There is no branch for a " + value.getClass().getName());
    }
}
