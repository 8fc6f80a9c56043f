package io.barrel.p2p.test.internal.quic;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Can pause the threads of one run of a node, by occupying each of them. Safe for use by any thread. */
final class PauseGate {

    private static final long PAUSE_TIMEOUT_SECONDS = 15;

    private final List<Executor> threads = new ArrayList<>();
    private @Nullable CountDownLatch exit;
    private volatile boolean dead;

    synchronized void add(Executor thread) {
        threads.add(thread);
    }

    boolean isDead() {
        return dead;
    }

    /** Returns when every thread is paused. */
    synchronized void pause() {
        CountDownLatch entered = new CountDownLatch(threads.size());
        CountDownLatch leave = new CountDownLatch(1);
        exit = leave;
        threads.forEach(thread -> thread.execute(() -> {
            entered.countDown();
            block(leave);
        }));
        try {
            if (!entered.await(PAUSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                resume();
                throw new IllegalStateException(
                        "A thread of the node did not pause within " + PAUSE_TIMEOUT_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            resume();
            Thread.currentThread().interrupt();
        }
    }

    private static void block(CountDownLatch leave) {
        try {
            leave.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void resume() {
        if (exit != null) {
            exit.countDown();
            exit = null;
        }
    }

    /** From now on no code of the node runs. A paused thread continues, so that it can end. */
    void kill() {
        dead = true;
        resume();
    }
}
