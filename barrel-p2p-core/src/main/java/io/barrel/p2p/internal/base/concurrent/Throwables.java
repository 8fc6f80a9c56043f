package io.barrel.p2p.internal.base.concurrent;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes exceptions of the application safe to log and to pass to a future. Their methods are application code too:
 * {@code getMessage()} may fail on a null field, or overflow the stack. Stateless; any thread.
 */
public final class Throwables {

    /** Causes and suppressed exceptions that nest deeper than this are taken for an endless chain. */
    private static final int MAX_DEPTH = 1_000;

    private static final int MAX_COPIED = 20;

    private Throwables() {}

    /**
     * The failure itself if it can be printed with its causes and suppressed exceptions. Otherwise a substitute with
     * their class names, their stack traces and those messages that can be read.
     */
    public static Throwable printable(Throwable failure) {
        return isPrintable(failure) ? failure : substitute(failure, MAX_COPIED);
    }

    /** The failure for which {@link #printable} has returned this one. It is for tests of its type only. */
    public static Throwable original(Throwable printable) {
        return printable instanceof Substitute substitute ? substitute.original : printable;
    }

    private static boolean isPrintable(Throwable failure) {
        return orElse(() -> check(failure, Collections.newSetFromMap(new IdentityHashMap<>()), 0), false);
    }

    /** Calls what loggers and futures call. */
    private static boolean check(@Nullable Throwable failure, Set<Throwable> seen, int depth) {
        if (failure == null || !seen.add(failure)) {
            return true;
        }
        String unusedMessage = failure.getMessage();
        String unusedLocalized = failure.getLocalizedMessage();
        List<StackTraceElement> unusedFrames = List.of(failure.getStackTrace());
        boolean printable = failure.toString() != null && depth < MAX_DEPTH;
        for (Throwable suppressed : failure.getSuppressed()) {
            printable = printable && check(suppressed, seen, depth + 1);
        }
        return printable && check(failure.getCause(), seen, depth + 1);
    }

    private static Throwable substitute(Throwable failure, int causes) {
        String type = failure.getClass().getName();
        String text = orElse(() -> Objects.requireNonNull(failure.toString()), type + " (its message cannot be read)");
        Throwable cause = orElse(() -> Optional.ofNullable(failure.getCause()), Optional.<Throwable>empty())
                .filter(any -> causes > 0)
                .map(next -> isPrintable(next) ? next : substitute(next, causes - 1))
                .orElse(null);
        Substitute substitute = new Substitute(failure, text, cause);
        substitute.setStackTrace(orElse(() -> List.of(failure.getStackTrace()), List.<StackTraceElement>of())
                .toArray(StackTraceElement[]::new));
        return substitute;
    }

    private static <T> T orElse(Supplier<T> method, T fallback) {
        try {
            return method.get();
        } catch (Throwable e) {
            // The fallback says that the method has failed. What it threw may be just as unprintable.
            return fallback;
        }
    }

    private static final class Substitute extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final transient Throwable original;

        Substitute(Throwable original, String text, @Nullable Throwable cause) {
            super(text, cause);
            this.original = original;
        }

        @SuppressWarnings("OverrideThrowableToString") // it reads as the original would
        @Override
        public String toString() {
            return String.valueOf(getMessage());
        }
    }
}
