package io.barrel.p2p.internal.base.text;

import io.barrel.p2p.internal.base.concurrent.Throwables;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps payloads and values out of the log. The exceptions of converters quote what they could not convert, in forms
 * that nobody can know, so their messages are dropped whole. Any thread may call it; its only state is an atomic
 * counter.
 */
public final class Redaction {

    private static final int MAX_CAUSES = 10;

    /** Redaction is off while this count is positive. Like a log level, it applies to the whole JVM. */
    private static final AtomicInteger showValuesCount = new AtomicInteger();

    private Redaction() {}

    /** Marks an exception whose message and causes are redacted already. */
    public interface Redacted {}

    /** Turns redaction off, until {@link #hideValues} was called as often. */
    public static void showValues() {
        showValuesCount.incrementAndGet();
    }

    /** Undoes one call of {@link #showValues}. */
    public static void hideValues() {
        showValuesCount.decrementAndGet();
    }

    /** Whether values may be logged. */
    public static boolean isOff() {
        return showValuesCount.get() > 0;
    }

    /** A copy of a cause chain with only class names and stack traces; the failure itself if values are shown. */
    public static Throwable of(Throwable failure) {
        return of(failure, any -> "");
    }

    /**
     * As {@link #of(Throwable)}, with what is safe to say.
     *
     * @param details the text that follows the class name of an exception; must not contain values
     */
    public static Throwable of(Throwable failure, Function<Throwable, String> details) {
        return isOff() ? Throwables.printable(failure) : copy(failure, details, MAX_CAUSES);
    }

    private static Throwable copy(Throwable failure, Function<Throwable, String> details, int causes) {
        if (failure instanceof Redacted) {
            return failure;
        }
        Throwable cause = failure.getCause();
        return new RedactedException(
                failure,
                details.apply(failure),
                cause == null || causes == 0 ? null : copy(cause, details, causes - 1));
    }

    /** The name of the class of a failure; for a redacted copy, that of the original. */
    public static String className(Throwable failure) {
        return failure instanceof RedactedException copy
                ? copy.className
                : Throwables.original(failure).getClass().getName();
    }

    private static final class RedactedException extends RuntimeException implements Redacted {

        private static final long serialVersionUID = 1L;

        private final String className;

        RedactedException(Throwable original, String details, @Nullable Throwable cause) {
            super(className(original) + details + " (message hidden without barrel.p2p.map.show-values)", cause);
            this.className = className(original);
            setStackTrace(original.getStackTrace());
        }
    }
}
