package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;

/**
 * Resolves types of parameters and results for JSON. Spring's {@code GenericTypeResolver} does not suffice: it drops
 * the arguments of the type that a variable stands for, and confuses variables of the same name.
 */
public final class DeclaredTypes {

    private DeclaredTypes() {}

    /**
     * Resolves the type variables of a class in a type, also in arrays and wildcards. So {@code List<? extends T>},
     * which is how Kotlin compiles {@code List<T>}, becomes {@code List<Price>}. A variable that stays open becomes
     * its bound.
     *
     * @param owner a class, which may have type arguments
     */
    public static Type resolve(Type declared, Type owner) {
        Map<Type, Type> variables = new HashMap<>();
        collect(owner, variables);
        return substitute(declared, variables);
    }

    private static void collect(Type type, Map<Type, Type> variables) {
        Class<?> raw = ResolvableType.forType(type).toClass();
        if (type instanceof ParameterizedType generic) {
            for (int i = 0; i < raw.getTypeParameters().length; i++) {
                variables.put(raw.getTypeParameters()[i], substitute(generic.getActualTypeArguments()[i], variables));
            }
        }
        Stream.concat(Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()))
                .forEach(supertype -> collect(supertype, variables));
    }

    private static Type substitute(Type type, Map<Type, Type> variables) {
        if (type instanceof TypeVariable<?> variable) {
            // The raw class stands in while a bound such as Comparable<T> is resolved.
            if (variables.putIfAbsent(type, ResolvableType.forType(type).toClass()) == null) {
                variables.put(type, substitute(variable.getBounds()[0], variables));
            }
            return variables.getOrDefault(type, type);
        }
        if (type instanceof WildcardType wildcard && wildcard.getLowerBounds().length == 0) {
            return substitute(wildcard.getUpperBounds()[0], variables);
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            return ResolvableType.forClassWithGenerics(
                            raw,
                            Stream.of(generic.getActualTypeArguments())
                                    .map(argument -> ResolvableType.forType(substitute(argument, variables)))
                                    .toArray(ResolvableType[]::new))
                    .getType();
        }
        if (type instanceof GenericArrayType array) {
            Type component = substitute(array.getGenericComponentType(), variables);
            return component instanceof Class<?> raw ? raw.arrayType() : new ArrayOf(component);
        }
        return type;
    }

    private record ArrayOf(Type getGenericComponentType) implements GenericArrayType {

        @Override
        public String toString() {
            return getGenericComponentType.getTypeName() + "[]";
        }
    }
}
