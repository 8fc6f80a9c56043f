package io.barrel.p2p.spring.boot.internal.stomp;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Applies backpressure to the threads that send to one instance, because Spring gives them no future to wait for, and a
 * burst would overflow the node's queue. An instance that stops acknowledging delays them only once. Any thread may
 * call it; a fair semaphore counts the bytes.
 */
final class SendBackpressure {

    /** As much as a receiver buffers for one address. */
    static final int MAX_BYTES = 1 << 20;

    /** Longer than a usual GC pause, and about as long as the detection of a silent host. */
    private static final long STALL_SECONDS = 5;

    private final Semaphore free = new Semaphore(MAX_BYTES, true);
    private volatile boolean stalled;

    /** Returns how much to release later: nothing if the instance has stalled or the thread is interrupted. */
    int acquire(int bytes) {
        int permits = Math.min(bytes, MAX_BYTES);
        try {
            if (free.tryAcquire(permits, stalled ? 0 : STALL_SECONDS, TimeUnit.SECONDS)) {
                return permits;
            }
            stalled = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    void release(int permits, boolean acknowledged) {
        stalled = !acknowledged;
        free.release(permits);
    }
}
