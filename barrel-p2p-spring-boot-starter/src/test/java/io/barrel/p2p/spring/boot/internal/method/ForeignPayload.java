package io.barrel.p2p.spring.boot.internal.method;

/** Is loaded from a jar, as the class of a library. JSON loses its state and its cached hash. */
@SuppressWarnings("unused")
public final class ForeignPayload {

    public final String id;
    private final long cents;
    private final int hash;

    public ForeignPayload(String id, long amount) {
        this.id = id;
        this.cents = amount;
        this.hash = id.hashCode();
    }
}
