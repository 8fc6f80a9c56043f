package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.method.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Provides the value of one parameter of a method from the message or broadcast that it is called for.
 *
 * @param <M> the type that the method is called for
 */
@FunctionalInterface
public interface MethodArgument<M> {

    /** The argument. Throws {@link PayloadException} if the payload cannot be converted. */
    @Nullable
    Object of(M message) throws PayloadException;
}
