package io.barrel.p2p.test.internal.memory;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * Runs a call that waits for virtual time, such as the stop of a node, concurrently with other such calls. It takes
 * turns with the thread that advances the time, so a run stays deterministic.
 */
public final class Coroutine extends Thread {

    private static final long POLL_MILLIS = 2;

    private final VirtualTime time;
    private final Runnable call;
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final Semaphore resumed = new Semaphore(0);
    private final Semaphore suspended = new Semaphore(0);

    private Coroutine(VirtualTime time, Runnable call) {
        this.time = time;
        this.call = call;
        setDaemon(true);
    }

    /** Begins a call when the time is next advanced, and returns its result. */
    public static CompletableFuture<Void> launch(VirtualTime time, Runnable call) {
        Coroutine coroutine = new Coroutine(time, call);
        coroutine.start();
        time.after(0, coroutine::takeTurn);
        return coroutine.result;
    }

    @Override
    public void run() {
        awaitTurn();
        try {
            call.run();
            result.complete(null);
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
        } finally {
            suspended.release();
        }
    }

    /** Lets the other thread advance the time until the condition is true, and returns whether it is. */
    boolean await(BooleanSupplier condition, Duration atMost) {
        long deadline = time.now() + atMost.toMillis();
        time.after(0, () -> poll(() -> time.now() >= deadline || condition.getAsBoolean()));
        suspended.release();
        awaitTurn();
        return condition.getAsBoolean();
    }

    private void poll(BooleanSupplier done) {
        if (done.getAsBoolean()) {
            takeTurn();
        } else {
            time.after(POLL_MILLIS, () -> poll(done));
        }
    }

    private void awaitTurn() {
        resumed.acquireUninterruptibly();
        time.moveToCurrentThread();
    }

    private void takeTurn() {
        resumed.release();
        suspended.acquireUninterruptibly();
        time.moveToCurrentThread();
    }
}
