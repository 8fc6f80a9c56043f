package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Throwables;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.messaging.CodedException;
import io.barrel.p2p.messaging.RemoteErrorException;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * One run of application code, which other threads may interrupt, even before it has started.
 *
 * <p>A {@code -jobs} thread runs it. Its monitor guards that thread and the result of the interrupt, so that no
 * interrupt reaches the next task.
 */
final class InterruptibleRun {

    private static final RunResult INTERRUPTED_BY_OTHERS =
            RunResult.failed("it returned after its thread was interrupted");

    private @Nullable Thread runner;

    /** What the run counts as since it was interrupted; null if it was not. */
    private @Nullable RunResult interruptResult;

    private volatile boolean overrunning;
    private volatile @Nullable Map<String, String> loggingContext;
    private @Nullable Throwable failure;

    /** Whether the work has ended with its interrupt flag set. */
    private boolean flagged;

    /**
     * Runs it on the calling thread. A run that was interrupted is no success even if it returns: it is unknown whether
     * it has finished its work.
     *
     * @param failed called if it did not succeed, with what it threw, if anything
     */
    RunResult run(ApplicationCode.Action work, BiConsumer<RunResult, @Nullable Throwable> failed) {
        loggingContext = MDC.getCopyOfContextMap();
        ApplicationCode.run(
                () -> {
                    try {
                        if (begin()) {
                            work.run();
                        }
                    } finally {
                        end();
                    }
                },
                thrown -> failure = thrown);
        RunResult result = result(failure != null && isPayloadRefused(failure));
        if (failure != null && Throwables.original(failure) instanceof RunNotStartedException) {
            // Even if its timeout has passed meanwhile.
            return RunResult.NOT_STARTED;
        }
        if (result.kind() != RunResult.Kind.DONE) {
            inLoggingContext(() -> failed.accept(result, failure));
        }
        return result;
    }

    private synchronized boolean begin() {
        runner = Thread.currentThread();
        return interruptResult == null;
    }

    private synchronized void end() {
        runner = null;
        // Clears the flag: the thread runs something else later.
        flagged = Thread.interrupted();
    }

    private synchronized RunResult result(boolean payloadRefused) {
        if (interruptResult != null) {
            return interruptResult;
        }
        if (failure == null) {
            return flagged ? INTERRUPTED_BY_OTHERS : RunResult.DONE;
        }
        return payloadRefused ? RunResult.failed(failure).withPayloadRefused() : RunResult.failed(failure);
    }

    private static boolean isPayloadRefused(Throwable failure) {
        return Throwables.original(failure) instanceof CodedException coded
                && ApplicationCode.call(
                        () -> RemoteErrorException.PAYLOAD_REFUSED.equals(coded.errorCode()), unreadable -> false);
    }

    /** Interrupts the work. The first result that is given here is that of the run. */
    synchronized void interrupt(RunResult result) {
        interruptResult = interruptResult == null ? result : interruptResult;
        if (runner != null) {
            runner.interrupt();
        }
    }

    synchronized boolean wasInterrupted() {
        return interruptResult != null;
    }

    /** The thread that is in the application code; null if none is. */
    synchronized @Nullable Thread thread() {
        return runner;
    }

    /** What the work threw; null if nothing. For the thread that has called {@link #run}. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    /** Logs with the trace id that the run began with, on another thread or after the work has cleared the MDC. */
    void inLoggingContext(Runnable logging) {
        Map<String, String> own = MDC.getCopyOfContextMap();
        Objects.requireNonNullElse(loggingContext, Map.<String, String>of()).forEach(MDC::put);
        try {
            logging.run();
        } finally {
            MDC.setContextMap(Objects.requireNonNullElse(own, Map.of()));
        }
    }

    /** Marks the run as taking too long. */
    void markOverrunning() {
        overrunning = true;
    }

    boolean isOverrunning() {
        return overrunning && thread() != null;
    }
}
