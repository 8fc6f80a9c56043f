package io.barrel.p2p.internal.client;

/** Throws checked exceptions without declaring them, as Kotlin does. */
public final class Undeclared {

    private Undeclared() {}

    @SuppressWarnings("unchecked")
    public static <E extends Exception> void raise(Exception exception) throws E {
        throw (E) exception;
    }
}
