package io.barrel.p2p.benchmarks.limits;

/** An event has not gone as it should. The message is for the table. */
final class Miss extends Exception {

    private static final long serialVersionUID = 1;

    Miss(String message) {
        super(message);
    }

    Miss(String message, Throwable cause) {
        super(message, cause);
    }
}
