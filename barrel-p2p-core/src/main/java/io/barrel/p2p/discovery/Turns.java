package io.barrel.p2p.discovery;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Serializes the calls of a backend. If a call never returns, as with a dead file server, the others time out after a
 * moment each.
 */
final class Turns {

    private static final long PATIENCE = 1_000;

    private final DiscoveryBackend backend;
    private final ReentrantLock lock = new ReentrantLock(true);

    Turns(DiscoveryBackend backend) {
        this.backend = backend;
    }

    DiscoveryBackend backend() {
        return backend;
    }

    /**
     * Calls the backend.
     *
     * @throws IOException if the call fails, or another one has not returned for a long time
     */
    void ask(Question question) throws IOException {
        if (!begin()) {
            throw new IOException("it has not answered the previous request yet");
        }
        try {
            question.put(backend);
        } finally {
            lock.unlock();
        }
    }

    private boolean begin() throws IOException {
        try {
            return lock.tryLock(PATIENCE, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            InterruptedIOException interrupted =
                    new InterruptedIOException("it did not answer the previous request in time");
            interrupted.initCause(e);
            throw interrupted;
        }
    }

    /** A call of a backend. */
    @FunctionalInterface
    interface Question {
        void put(DiscoveryBackend backend) throws IOException;
    }
}
