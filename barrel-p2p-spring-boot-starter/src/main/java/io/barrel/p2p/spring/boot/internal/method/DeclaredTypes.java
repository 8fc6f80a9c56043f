package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.stream.Stream;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.ResolvableType;

/** Resolves types of parameters and results for JSON. */
public final class DeclaredTypes {

    private DeclaredTypes() {}

    /**
     * Resolves the type variables of a class in a type, also in arrays and wildcards. So {@code List<? extends T>},
     * which is how Kotlin compiles {@code List<T>}, becomes {@code List<Price>}.
     */
    public static Type resolve(Type declared, Class<?> type) {
        if (declared instanceof WildcardType wildcard && wildcard.getLowerBounds().length == 0) {
            return resolve(wildcard.getUpperBounds()[0], type);
        }
        if (declared instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            return ResolvableType.forClassWithGenerics(
                            raw,
                            Stream.of(generic.getActualTypeArguments())
                                    .map(argument -> ResolvableType.forType(resolve(argument, type)))
                                    .toArray(ResolvableType[]::new))
                    .getType();
        }
        if (declared instanceof GenericArrayType array
                && resolve(array.getGenericComponentType(), type) instanceof Class<?> component) {
            return component.arrayType();
        }
        return GenericTypeResolver.resolveType(declared, type);
    }
}
