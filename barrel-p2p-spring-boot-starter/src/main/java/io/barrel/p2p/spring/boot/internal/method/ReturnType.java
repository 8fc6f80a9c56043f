package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.Type;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;

/**
 * The return type of a method.
 *
 * @param type type of the value, or of the result of the stage
 * @param async whether the method returns a {@link CompletionStage} of the type
 */
public record ReturnType(Type type, boolean async) {

    /** Reads a declared return type. */
    public static ReturnType of(Type declared) {
        boolean async = CompletionStage.class.isAssignableFrom(
                ResolvableType.forType(declared).toClass());
        return new ReturnType(
                async ? DeclaredTypes.resolve(CompletionStage.class.getTypeParameters()[0], declared) : declared,
                async);
    }

    /** Whether the value is itself a future or the like, which cannot be sent. */
    public boolean isNestedAsync() {
        return isAsyncType(type);
    }

    /** Whether a type is a future or the like, whose value is only available later. */
    public static boolean isAsyncType(Type type) {
        Class<?> raw = ResolvableType.forType(type).toClass();
        return CompletionStage.class.isAssignableFrom(raw)
                || Future.class.isAssignableFrom(raw)
                || ReactiveAdapterRegistry.getSharedInstance().getAdapter(raw) != null;
    }
}
