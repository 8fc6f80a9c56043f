package io.barrel.p2p.benchmarks.others;

/** The bean through which a {@link PacedApplication} uses its system. Reports what it receives to {@link Arrivals}. */
interface Operations {

    /** The name of the service, cache, topic and map. */
    String NAME = "prices";

    /** Writes cycle through so many keys, so that a longer warm-up does not leave a larger map. */
    int KEYS = 10_000;

    /** Performs an operation that the system {@linkplain Middleware#supports supports}. */
    void perform(Operation operation, int number);

    /** Whether this application has found the others. */
    default boolean isConnected() {
        return true;
    }
}
