package io.barrel.p2p;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a node again when there was no memory for a task of its loop, or for its own work on a thread of the application:
 * part of the task may have been done, and nothing would do the rest.
 * Created when the node starts, because there may be no memory for it later.
 */
final class OutOfMemoryRestart implements Consumer<OutOfMemoryError> {

    private static final Logger log = LoggerFactory.getLogger(OutOfMemoryRestart.class);

    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

    private final Runnable restart;
    private final Thread thread;
    private volatile @Nullable OutOfMemoryError cause;

    private boolean begun;

    /**
     * For one run of a node.
     *
     * @param restart stops the node and starts it again; may block
     */
    OutOfMemoryRestart(Runnable restart) {
        this.restart = restart;
        this.thread = new Thread(this::run, "barrel-p2p-restart");
        thread.setDaemon(true);
    }

    /**
     * Begins the restart, unless it has begun. The calling thread stands still while the system has no memory for a thread, so that the node does
     * nothing with what it has left.
     */
    @Override
    public synchronized void accept(OutOfMemoryError error) {
        while (!begun) {
            try {
                cause = error;
                thread.start();
                begun = true;
            } catch (OutOfMemoryError again) {
                LockSupport.parkNanos(PAUSE);
            }
        }
    }

    private void run() {
        try {
            log.atError().setCause(cause).log("The node ran out of memory, and starts again");
        } catch (OutOfMemoryError e) {
            // The restart matters more than the line.
        }
        try {
            restart.run();
        } catch (RuntimeException | Error e) {
            log.atError().setCause(e).log("The node ran out of memory, and could not start again: it has stopped");
        }
    }
}
