package io.barrel.p2p.spring.boot.method;

import org.jspecify.annotations.Nullable;

/**
 * A method, or its bean or interface, cannot be called in the way that its annotation or a client requires. The message
 * names the bean or interface and the method, and says what is wrong and what to do.
 */
public final class InvalidMethodException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    /**
     * Creates an exception.
     *
     * @param problem what is wrong, as a sentence without its full stop
     * @param remedy what to do about it, as a sentence
     */
    public InvalidMethodException(String problem, String remedy, @Nullable Throwable cause) {
        super(problem + ". " + remedy, cause);
        this.problem = problem;
        this.remedy = remedy;
    }

    /** What is wrong, as a sentence without its full stop. */
    public String problem() {
        return problem;
    }

    /** What to do about it, as a sentence. */
    public String remedy() {
        return remedy;
    }
}
