package io.barrel.p2p.spring.boot.service;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Constructors for exceptions of the application whose only state is their message. As in deserialization, they skip
 * the application's constructors, and run that of the nearest superclass from a library. Any thread.
 */
final class MessageConstructors extends ClassValue<Optional<Constructor<?>>> {

    private static final MessageConstructors ALL = new MessageConstructors();

    private static final String FACTORY = "sun.reflect.ReflectionFactory";

    private MessageConstructors() {}

    /**
     * The constructor takes the message. Empty if the application's classes have fields, or without
     * {@code jdk.unsupported}. It does not restore {@link InheritedState}.
     */
    static Optional<Constructor<?>> of(Class<?> exception) {
        return ALL.get(exception);
    }

    /** Whether {@link #of} is expected to find one. Unlike that, it never initializes the class. */
    static boolean exists(Class<?> exception) {
        return inherited(exception).isPresent();
    }

    private static Optional<Constructor<?>> inherited(Class<?> exception) {
        Class<?> base = exception;
        for (; !ServiceContract.isLibraryType(base); base = base.getSuperclass()) {
            if (Stream.of(base.getDeclaredFields()).anyMatch(field -> !Modifier.isStatic(field.getModifiers()))) {
                return Optional.empty();
            }
        }
        if (base == exception || NativeDetector.inNativeImage() || !ClassUtils.isPresent(FACTORY, null)) {
            return Optional.empty();
        }
        return Stream.of(base.getDeclaredConstructors())
                .filter(constructor -> List.of(constructor.getParameterTypes()).equals(List.of(String.class)))
                .findAny();
    }

    @Override
    protected Optional<Constructor<?>> computeValue(Class<?> exception) {
        return inherited(exception).flatMap(constructor -> forSerialization(exception, constructor));
    }

    private static Optional<Constructor<?>> forSerialization(Class<?> exception, Constructor<?> inherited) {
        try {
            Class<?> type = Class.forName(FACTORY);
            Object factory = type.getMethod("getReflectionFactory").invoke(null);
            Method method = type.getMethod("newConstructorForSerialization", Class.class, Constructor.class);
            return Optional.of((Constructor<?>) method.invoke(factory, exception, inherited));
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(P2pClients.class)
                    .debug("{} cannot be created from its message", exception.getName(), e);
            return Optional.empty();
        }
    }
}
