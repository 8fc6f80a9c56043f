package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;

/**
 * Bounds the bytes of all JSON bodies that are in progress. Parsing takes several times a body's size: forty of 1 MiB
 * filled a heap of 256 MB, and the node paused until it was marked dead. Any thread; its monitor guards all counts.
 */
final class BodyBudget {

    private static final int MAX_TOTAL = 4 * RequestRules.MAX_BYTES;

    /** A body up to this size is never refused, so that large ones cannot lock an operator out. */
    static final int SMALL = 16 << 10;

    private long total;

    /** The share of one request, until it is closed. */
    final class Share implements AutoCloseable {

        private long bytes;
        private boolean closed;

        /**
         * Counts bytes that have arrived.
         *
         * @throws P2pOperationException if the body is too large, alone or together with the others
         */
        void add(int count) {
            synchronized (BodyBudget.this) {
                if (closed) {
                    // WebFlux may still deliver a buffer of a request that was cancelled.
                    return;
                }
                bytes += count;
                total += count;
                if (bytes > RequestRules.MAX_BYTES) {
                    throw RequestRules.tooLarge();
                }
                if (bytes > SMALL && total > MAX_TOTAL) {
                    // At once, or all requests that are being read would refuse each other.
                    close();
                    throw P2pOperationException.conflict(
                            "busy", "Too many large requests are in progress. Send them one after the other.");
                }
            }
        }

        @Override
        public void close() {
            synchronized (BodyBudget.this) {
                total -= bytes;
                bytes = 0;
                closed = true;
            }
        }
    }

    Share open() {
        return new Share();
    }
}
