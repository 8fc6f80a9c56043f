package io.barrel.p2p.internal.protocol.replica;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Memoizes the last result of a function: a replicated state decodes each entry several times in a row while it merges
 * it. Not thread-safe.
 *
 * @param <T> the argument, which does not change
 * @param <R> the result, which depends on the argument only
 */
public final class MemoizedFunction<T, R> {

    private final Function<T, R> function;
    private @Nullable T last;
    private @Nullable R result;

    /** Creates a function with an empty cache. Exceptions of the function are not cached. */
    public MemoizedFunction(Function<T, R> function) {
        this.function = function;
    }

    /** The result for an argument. */
    public R apply(T argument) {
        R known = result;
        if (known == null || !argument.equals(last)) {
            known = function.apply(argument);
            prime(argument, known);
        }
        return known;
    }

    /** Caches a result that the caller has already. */
    public void prime(T argument, R known) {
        last = argument;
        result = known;
    }
}
