package io.barrel.p2p.schedule;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One run of application code, which other threads may interrupt, even before it has started. */
final class Interruptible {

    private static final Result INTERRUPTED_BY_OTHERS = Result.failed("it returned after its thread was interrupted");

    private @Nullable Thread runner;

    /** What the run counts as since it was interrupted; null if it was not. */
    private @Nullable Result verdict;

    private volatile boolean overrunning;

    /** What is run. */
    interface Work {
        void run() throws Exception;
    }

    /**
     * Runs it on the calling thread. A run that was interrupted is no success even if it returns: nothing tells whether it
     * has finished its work.
     *
     * @param failed called if it did not succeed, with what it threw, if anything
     */
    Result run(Work work, BiConsumer<Result, @Nullable Throwable> failed) {
        Throwable failure = null;
        try {
            if (begin()) {
                work.run();
            }
        } catch (Throwable e) {
            // Any failure is caught, because a run without a result would never end.
            failure = e;
        }
        Result result = end(failure == null ? null : Result.failed(failure));
        if (result.kind() != Result.Kind.DONE) {
            tell(failed, result, failure);
        }
        return result;
    }

    private static void tell(
            BiConsumer<Result, @Nullable Throwable> failed, Result result, @Nullable Throwable failure) {
        try {
            failed.accept(result, failure);
        } catch (RuntimeException | LinkageError e) {
            // A failure whose own methods fail cannot be logged. The result names its class.
        }
    }

    private synchronized boolean begin() {
        runner = Thread.currentThread();
        return verdict == null;
    }

    private synchronized Result end(@Nullable Result failure) {
        runner = null;
        // Clears the flag: the thread runs something else later.
        boolean flagged = Thread.interrupted();
        if (verdict != null) {
            return verdict;
        }
        return failure != null ? failure : flagged ? INTERRUPTED_BY_OTHERS : Result.DONE;
    }

    /** Interrupts the work. The first result that is given here is that of the run. */
    synchronized void interrupt(Result result) {
        verdict = verdict == null ? result : verdict;
        if (runner != null) {
            runner.interrupt();
        }
    }

    /** The thread that is in the application code; null if none is. */
    synchronized @Nullable Thread thread() {
        return runner;
    }

    /** Marks the run as taking too long. */
    void overrun() {
        overrunning = true;
    }

    boolean isOverrunning() {
        return overrunning && thread() != null;
    }
}
