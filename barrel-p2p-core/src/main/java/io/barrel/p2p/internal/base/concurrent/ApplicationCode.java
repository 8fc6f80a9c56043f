package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Calls code of the application. Whatever that code throws fails that call alone: the caller's {@code onFailure} gets
 * it in a {@linkplain Throwables#printable printable} form, and decides what it means. What {@code onFailure} throws is
 * a fault of the node, and is not caught.
 *
 * <p>An outermost call in a task of an {@link ApplicationExecutor} leaves no interrupt flag behind, unless that
 * executor is shut down. The flag of any other thread, or of an enclosing call, is never cleared. Any thread.
 */
public final class ApplicationCode {

    private ApplicationCode() {}

    /** Code without a result. */
    public interface Action {
        /** Runs it. */
        void run() throws Throwable;
    }

    /** Runs code, and returns whether it has returned normally. */
    public static boolean run(Action code, Consumer<Throwable> onFailure) {
        return run(null, code, onFailure);
    }

    /** As {@link #run(Action, Consumer)}. If the call blocks others at that site, it is reported. */
    public static boolean run(@Nullable CallSite site, Action code, Consumer<Throwable> onFailure) {
        RunningTask task = RunningTask.beginCall(site);
        Throwable failure;
        try {
            code.run();
            return true;
        } catch (Throwable e) {
            failure = Throwables.printable(e);
        } finally {
            RunningTask.endCall(task);
        }
        onFailure.accept(failure);
        return false;
    }

    /** Returns the result of the code, or else that of {@code onFailure}. */
    public static <T extends @Nullable Object> T call(Callable<T> code, Function<Throwable, T> onFailure) {
        return call(null, code, onFailure);
    }

    /** As {@link #call(Callable, Function)}. If the call blocks others at that site, it is reported. */
    public static <T extends @Nullable Object> T call(
            @Nullable CallSite site, Callable<T> code, Function<Throwable, T> onFailure) {
        RunningTask task = RunningTask.beginCall(site);
        Throwable failure;
        try {
            return code.call();
        } catch (Throwable e) {
            failure = Throwables.printable(e);
        } finally {
            RunningTask.endCall(task);
        }
        return onFailure.apply(failure);
    }

    /**
     * Runs a listener of the starter that only calls several listeners of the application, each through this class.
     * Each of those calls then counts as an outermost one, at the site of the current call.
     */
    public static void multicast(Runnable dispatcher) {
        RunningTask.multicast(dispatcher);
    }
}
