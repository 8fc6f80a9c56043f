package io.barrel.p2p.internal.io.discovery;

import io.barrel.p2p.discovery.DiscoveryBackend;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Serializes the calls of a backend. If a call never returns, as with a dead file server, the others time out after a
 * moment each. The {@code -discovery} and {@code -announcement} threads use it, and hold its fair lock during a call.
 */
final class SerializedBackend {

    private static final long LOCK_TIMEOUT_MILLIS = 1_000;

    private final DiscoveryBackend backend;
    private final ReentrantLock lock = new ReentrantLock(true);

    SerializedBackend(DiscoveryBackend backend) {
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
    void invoke(BackendCall call) throws IOException {
        if (!tryAcquire()) {
            throw new IOException("it has not answered the previous request yet");
        }
        try {
            call.run(backend);
        } finally {
            lock.unlock();
        }
    }

    private boolean tryAcquire() throws IOException {
        try {
            return lock.tryLock(LOCK_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            InterruptedIOException interrupted =
                    new InterruptedIOException("it did not answer the previous request in time");
            interrupted.initCause(e);
            throw interrupted;
        }
    }

    /** A call of a backend. */
    @FunctionalInterface
    interface BackendCall {
        void run(DiscoveryBackend backend) throws IOException;
    }
}
