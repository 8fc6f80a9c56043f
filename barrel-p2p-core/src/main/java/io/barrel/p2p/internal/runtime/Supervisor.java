package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.error.LinkageProblem;
import io.barrel.p2p.internal.base.error.ProcessLimit;
import io.barrel.p2p.internal.runtime.loop.ShutdownSteps;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node after an unexpected internal error, which may have left its state inconsistent. Other nodes then take
 * over what it holds, and it restarts with fresh state if that can help:
 *
 * <ul>
 *   <li>after an {@link OutOfMemoryError}, always;
 *   <li>after a {@link LinkageError}, never, because the JVM does not try to link that class again;
 *   <li>after a {@link NodeStartException}, never, because it names what an operator must do first;
 *   <li>after anything else, within the {@link RestartLimit}.
 * </ul>
 *
 * <p>Created at startup with its thread and classes: there may be no memory for them later, or no jar. Any thread may
 * call it. Its monitor admits one failure at a time, and its fields are volatile, so that neither a stop nor a reader
 * waits for that monitor.
 */
final class Supervisor implements Consumer<Throwable> {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.Supervisor");

    // The documented name of the logger.
    private static final Logger outOfMemory = LoggerFactory.getLogger("io.barrel.p2p.OutOfMemoryRestart");

    private static final long RETRY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    @SuppressWarnings("UnusedVariable") // loads them, and initializes the enum
    private static final Object[] PRELOADED = {
        NodeFailure.class, LinkageProblem.class, ShutdownSteps.class, ProcessLimit.THREADS
    };

    private final NodeLifecycle node;
    private final RestartLimit limit;
    private final Thread thread = new Thread(this::run, "barrel-p2p-restart");

    private volatile @Nullable Throwable cause;
    private volatile long timeMillis;
    private volatile boolean permanent;
    private volatile boolean closed;

    /**
     * For one run of a node.
     *
     * @param node its monitor is held while it starts and stops
     * @param limit the same for all its runs
     */
    Supervisor(NodeLifecycle node, RestartLimit limit) {
        this.node = node;
        this.limit = limit;
        thread.setDaemon(true);
    }

    /**
     * Stops the node, unless it is stopping already. The calling thread blocks while the system cannot start a
     * thread, so that the node does not continue with inconsistent state.
     */
    @Override
    public synchronized void accept(Throwable failure) {
        if (closed) {
            return;
        }
        for (long attempt = 1; !closed; attempt++) {
            try {
                timeMillis = System.currentTimeMillis();
                cause = failure;
                if (attempt == 2) {
                    new ShutdownSteps().step(this::logWait);
                }
                thread.start();
                closed = true;
                return;
            } catch (OutOfMemoryError again) {
                LockSupport.parkNanos(RETRY_PAUSE_NANOS);
            }
        }
        // The application has stopped it meanwhile.
        permanent = true;
    }

    private void logWait() {
        log.atError()
                .log(
                        "The node has failed, and waits until it can start a thread: {}",
                        failure().orElseThrow());
    }

    /** The node is stopping anyway: further errors are ignored, and the wait for a thread ends. Never blocks. */
    void close() {
        closed = true;
    }

    /** The error that stopped the node; empty if there was none. */
    Optional<NodeFailure> failure() {
        // Read first: it is written after the cause that it belongs to.
        boolean staysStopped = permanent;
        return Optional.ofNullable(cause)
                .map(error -> new NodeFailure(error, Instant.ofEpochMilli(timeMillis), staysStopped));
    }

    private void run() {
        Throwable failure = cause;
        synchronized (node) {
            if (failure != null && node.isRunOf(this)) {
                recover(failure);
            } else {
                // The application has stopped it meanwhile.
                permanent = true;
            }
        }
    }

    /** A failing step, be it logging or the stop, is skipped: the others matter more. */
    private void recover(Throwable failure) {
        ShutdownSteps steps = new ShutdownSteps();
        permanent = node.hasLeft() || !mayRestartAfter(failure);
        steps.step(() -> logFailure(failure));
        steps.step(() -> node.stop(Duration.ZERO));
        if (permanent) {
            return;
        }
        try {
            node.start();
        } catch (RuntimeException | Error e) {
            cause = e;
            permanent = true;
            if (failure instanceof OutOfMemoryError) {
                outOfMemory
                        .atError()
                        .setCause(e)
                        .log("{}, and could not restart: it has stopped. Restart the process", ranOut(failure));
            } else {
                logFailure(e);
            }
        }
    }

    private boolean mayRestartAfter(Throwable failure) {
        return failure instanceof OutOfMemoryError
                || (!(failure instanceof NodeStartException)
                        && LinkageProblem.in(failure).isEmpty()
                        && limit.tryAcquire(System.nanoTime()));
    }

    private void logFailure(Throwable failure) {
        Optional<String> remedy = ProcessLimit.remedy(failure).map(". "::concat);
        if (permanent) {
            log.atError()
                    .setCause(failure)
                    .log("The node has failed, and stays stopped: {}", failure().orElseThrow());
        } else if (failure instanceof OutOfMemoryError) {
            outOfMemory.atError().setCause(failure).log("{}, and restarts{}", ranOut(failure), remedy.orElse(""));
        } else {
            log.atError()
                    .setCause(failure)
                    .log("The node has failed, and restarts{}", remedy.orElse("; please report this"));
        }
    }

    private static String ranOut(Throwable failure) {
        return ProcessLimit.THREADS.isCauseOf(failure) ? "The node ran out of threads" : "The node ran out of memory";
    }
}
