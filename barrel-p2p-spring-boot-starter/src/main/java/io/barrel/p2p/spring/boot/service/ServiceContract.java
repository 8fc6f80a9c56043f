package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The methods of a service.
 *
 * @param methods the methods by their signature in calls
 */
record ServiceContract(Map<Signature, ServiceMethod> methods) {

    /** Interfaces in these packages are callbacks for libraries, not services. */
    private static final Set<String> LIBRARIES = Set.of("java.", "javax.", "jakarta.", "org.springframework.");

    /**
     * Finds the methods that a bean offers.
     *
     * @param owner the bean, as the beginning of a sentence
     * @param bean its class
     * @param type the interface that was requested; {@code void.class} if none was
     * @throws InvalidMethodException if they cannot be offered
     */
    static ServiceContract ofBean(String owner, Class<?> bean, Class<?> type) {
        Class<?>[] implemented = ClassUtils.getAllInterfacesForClass(bean);
        if (type != void.class) {
            if (!type.isInterface() || !type.isAssignableFrom(bean)) {
                throw new InvalidMethodException(
                        owner + " has the type " + type.getName() + ", which is not an interface of " + bean.getName(),
                        "Let the class implement that interface, or remove the type.",
                        null);
            }
            return of(owner, bean, ofInterface(type));
        }
        Class<?>[] own =
                Stream.of(implemented).filter(each -> !isLibraryType(each)).toArray(Class<?>[]::new);
        return of(owner, bean, own.length == 1 ? ofInterface(own[0]) : ofClass(bean, implemented));
    }

    /**
     * Finds the methods that a client calls.
     *
     * @param owner the interface, as the beginning of a sentence
     * @throws InvalidMethodException if they cannot be called
     */
    static ServiceContract ofClient(String owner, Class<?> type) {
        return of(owner, type, ofInterface(type));
    }

    private static Stream<Method> ofInterface(Class<?> type) {
        // Default methods run in the client itself.
        return Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .filter(method -> !ReflectionUtils.isObjectMethod(method));
    }

    private static Stream<Method> ofClass(Class<?> bean, Class<?>[] implemented) {
        return Stream.of(bean.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .filter(method -> !method.isSynthetic())
                .filter(method -> !ReflectionUtils.isObjectMethod(method))
                .filter(method -> Stream.of(implemented)
                        .noneMatch(each -> isLibraryType(each)
                                && ClassUtils.hasMethod(each, method.getName(), method.getParameterTypes())));
    }

    /** Whether a class belongs to Java, Jakarta or Spring. */
    static boolean isLibraryType(Class<?> type) {
        return isLibraryType(type.getName());
    }

    static boolean isLibraryType(String type) {
        return LIBRARIES.stream().anyMatch(type::startsWith);
    }

    private static ServiceContract of(String owner, Class<?> type, Stream<Method> methods) {
        if (type.getTypeParameters().length > 0) {
            throw new InvalidMethodException(
                    owner + " has type parameters without actual types",
                    "Extend " + type.getSimpleName() + " with a type that sets them.",
                    null);
        }
        Map<Signature, ServiceMethod> named =
                new TreeMap<>(Comparator.comparing(Signature::name).thenComparingInt(Signature::parameters));
        methods.forEach(method -> {
            ServiceMethod next = ServiceMethod.of(owner, type, method);
            ServiceMethod other = named.putIfAbsent(Signature.of(method), next);
            // Two interfaces may declare the same method.
            if (other != null
                    && !Arrays.equals(method.getParameterTypes(), other.method().getParameterTypes())) {
                String both = Stream.of(next.text(), other.text()).sorted().collect(Collectors.joining(" and "));
                throw new InvalidMethodException(
                        owner + " has " + both + ", which calls cannot tell apart",
                        "Rename one of them, or remove it from the interface: a call has only a method's name and the"
                                + " number of its arguments.",
                        null);
            }
        });
        if (named.isEmpty()) {
            throw new InvalidMethodException(
                    owner + " has no method to call", "Add one: abstract in an interface, public in a class.", null);
        }
        return new ServiceContract(named);
    }

    /** The methods as text, as in {@code price/1, reset/0}. */
    String text() {
        return methods.keySet().stream().map(Signature::toString).collect(Collectors.joining(", "));
    }
}
