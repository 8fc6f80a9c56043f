package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;

/**
 * Resolves types of parameters and results for JSON. Spring's {@code GenericTypeResolver} does not suffice: it drops
 * the arguments of the type that a variable stands for, and confuses variables of the same name.
 */
public final class DeclaredTypes {

    private final Map<Type, Type> variables = new HashMap<>();
    private final Set<Class<?>> bounds = new HashSet<>();
    private final boolean keepsBounds;

    private DeclaredTypes(boolean keepsBounds) {
        this.keepsBounds = keepsBounds;
    }

    /**
     * Resolves the type variables of a class in a type, also in arrays and wildcards. So {@code List<? extends T>},
     * which is how Kotlin compiles {@code List<T>}, becomes {@code List<Price>}. A variable that stays open becomes
     * its bound. A wildcard that says less than the bound of its type parameter stays, as {@code ?}.
     *
     * @param owner a class, which may have type arguments
     */
    public static Type resolve(Type declared, Type owner) {
        DeclaredTypes types = new DeclaredTypes(true);
        types.collect(owner);
        return types.substitute(declared);
    }

    /** Replaces each wildcard that {@link #resolve} has kept by what it says itself, mostly {@code Object}. */
    static Type withoutWildcards(Type type) {
        return wildcardBounds(type).isEmpty() ? type : new DeclaredTypes(false).substitute(type);
    }

    /** The bounds of the wildcards that {@link #resolve} has kept; empty for a type from elsewhere. */
    static Set<Class<?>> wildcardBounds(Type type) {
        DeclaredTypes types = new DeclaredTypes(false);
        if (type.getTypeName().contains("?")) {
            types.substitute(type);
        }
        return types.bounds;
    }

    private void collect(Type type) {
        Class<?> raw = ResolvableType.forType(type).toClass();
        if (type instanceof ParameterizedType generic) {
            for (int i = 0; i < raw.getTypeParameters().length; i++) {
                variables.put(raw.getTypeParameters()[i], substitute(generic.getActualTypeArguments()[i]));
            }
        }
        Stream.concat(Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()))
                .forEach(this::collect);
    }

    private Type substitute(Type type) {
        if (type instanceof TypeVariable<?> variable) {
            // The raw class stands in while a bound such as Comparable<T> is resolved.
            if (variables.putIfAbsent(type, ResolvableType.forType(type).toClass()) == null) {
                variables.put(type, substitute(variable.getBounds()[0]));
            }
            return variables.getOrDefault(type, type);
        }
        if (type instanceof Wildcard kept) {
            bounds.add(kept.bound());
            return kept.given();
        }
        if (type instanceof WildcardType wildcard && wildcard.getLowerBounds().length == 0) {
            return substitute(wildcard.getUpperBounds()[0]);
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            return ResolvableType.forClassWithGenerics(
                            raw,
                            IntStream.range(0, raw.getTypeParameters().length)
                                    .mapToObj(i ->
                                            argument(generic.getActualTypeArguments()[i], raw.getTypeParameters()[i]))
                                    .map(ResolvableType::forType)
                                    .toArray(ResolvableType[]::new))
                    .getType();
        }
        if (type instanceof GenericArrayType array) {
            Type component = substitute(array.getGenericComponentType());
            return component instanceof Class<?> raw ? raw.arrayType() : new ArrayOf(component);
        }
        return type;
    }

    private Type argument(Type argument, TypeVariable<?> parameter) {
        Type resolved = substitute(argument);
        if (!keepsBounds || !(argument instanceof WildcardType)) {
            return resolved;
        }
        Class<?> given = resolved instanceof WildcardType
                ? Object.class
                : ResolvableType.forType(resolved).toClass();
        Class<?> bound = ResolvableType.forType(parameter).toClass();
        return given != bound && given.isAssignableFrom(bound) ? new Wildcard(given, bound) : resolved;
    }

    /**
     * A {@code ?}, which Jackson reads as the bound of its type parameter.
     *
     * @param given the upper bound that the declaration names
     * @param bound that of the type parameter
     */
    private record Wildcard(Class<?> given, Class<?> bound) implements WildcardType {

        @Override
        public Type[] getUpperBounds() {
            return new Type[] {Object.class};
        }

        @Override
        public Type[] getLowerBounds() {
            return new Type[0];
        }

        @Override
        public String toString() {
            return "?";
        }
    }

    private record ArrayOf(Type getGenericComponentType) implements GenericArrayType {

        @Override
        public String toString() {
            return getGenericComponentType.getTypeName() + "[]";
        }
    }
}
