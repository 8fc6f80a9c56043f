package io.barrel.p2p.spring.boot;

/** An exception whose message cannot be read. */
public final class Unprintable extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** What the log says in place of its message. */
    public static final String TEXT = Unprintable.class.getName() + " (its message cannot be read)";

    @Override
    public String getMessage() {
        throw new IllegalStateException("no message");
    }
}
