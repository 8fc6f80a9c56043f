package io.barrel.p2p.internal.base.memory;

import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.base.text.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a stack trace into the log once a minute, for application code that may fail thousands of times in the same way.
 * In between, the line of a failure names its exceptions instead. Two stack traces are equal if their exception classes
 * and frames are, whatever their messages say. Thread-safe.
 */
public final class StackTraceThrottle {

    static final long PERIOD_MILLIS = 60_000;

    /** How many distinct stack traces are remembered. */
    static final int MAX_TRACES = 256;

    /** A failure with more causes and suppressed exceptions than this is always logged with its stack trace. */
    static final int MAX_EXCEPTIONS = 32;

    private final LongSupplier clock;
    private final Throttle<Long> printed = new Throttle<>(PERIOD_MILLIS, MAX_TRACES);

    /**
     * How to log one failure.
     *
     * @param cause the exception to attach to the line; null if its stack trace is omitted
     * @param suffix the text to append to the line; empty unless the stack trace is omitted
     */
    public record Trace(@Nullable Throwable cause, String suffix) {}

    /** Creates a throttle on the JVM's monotonic clock. */
    public StackTraceThrottle() {
        this(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    StackTraceThrottle(LongSupplier clock) {
        this.clock = clock;
    }

    /** Decides how to log a failure now. */
    public Trace of(Throwable failure) {
        return of(failure, "");
    }

    /** As {@link #of(Throwable)}, but the suffix leaves out the exceptions that the line quotes already. */
    public Trace of(@Nullable Throwable failure, String line) {
        try {
            List<Throwable> exceptions = new ArrayList<>();
            collect(failure, exceptions);
            if (exceptions.isEmpty() || exceptions.size() > MAX_EXCEPTIONS || isDue(fingerprint(exceptions))) {
                return new Trace(failure, "");
            }
            return new Trace(null, suffix(exceptions, line));
        } catch (RuntimeException | LinkageError e) {
            // The methods of an exception are application code. The logging library may still be able to print it.
            return new Trace(failure, "");
        }
    }

    private synchronized boolean isDue(long fingerprint) {
        return printed.tryAcquire(fingerprint, clock.getAsLong());
    }

    private static void collect(@Nullable Throwable failure, List<Throwable> exceptions) {
        if (failure != null && exceptions.size() <= MAX_EXCEPTIONS) {
            exceptions.add(failure);
            collect(failure.getCause(), exceptions);
            for (Throwable suppressed : failure.getSuppressed()) {
                collect(suppressed, exceptions);
            }
        }
    }

    private static long fingerprint(List<Throwable> exceptions) {
        long hash = 0;
        for (Throwable exception : exceptions) {
            hash = hash * 1_000_003 + Redaction.className(exception).hashCode();
            for (StackTraceElement frame : exception.getStackTrace()) {
                hash = hash * 1_000_003 + frame.hashCode();
            }
        }
        return hash;
    }

    private static String suffix(List<Throwable> exceptions, String line) {
        StringBuilder named = new StringBuilder();
        for (Throwable exception : exceptions) {
            String message = exception.getMessage();
            String standard = exception.getClass().getName() + (message == null ? "" : ": " + message);
            // The two differ if the class overrides toString.
            for (String text : List.of(exception.toString(), standard)) {
                if (!line.contains(text) && named.indexOf(text) < 0) {
                    named.append(text).append("; ");
                }
            }
        }
        return " (" + LogSafeText.of(named.toString(), named.length()) + "the stack trace was logged before)";
    }
}
