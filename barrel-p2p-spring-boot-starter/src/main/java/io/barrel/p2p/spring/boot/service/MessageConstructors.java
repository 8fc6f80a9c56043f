package io.barrel.p2p.spring.boot.service;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.springframework.core.NativeDetector;

/**
 * Constructors for exceptions of the application whose only state is their message. As in deserialization, they skip
 * the application's constructors, and run that of the nearest superclass from a library. Any thread.
 */
final class MessageConstructors extends ClassValue<Optional<Constructor<?>>> {

    private static final MessageConstructors ALL = new MessageConstructors();

    private MessageConstructors() {}

    /** The constructor takes the message. Empty if the class has fields, or without {@code jdk.unsupported}. */
    static Optional<Constructor<?>> of(Class<?> exception) {
        return ALL.get(exception);
    }

    @Override
    protected Optional<Constructor<?>> computeValue(Class<?> exception) {
        Class<?> base = exception;
        for (; !ServiceContract.isLibraryType(base); base = base.getSuperclass()) {
            if (Stream.of(base.getDeclaredFields()).anyMatch(field -> !Modifier.isStatic(field.getModifiers()))) {
                return Optional.empty();
            }
        }
        if (base == exception || NativeDetector.inNativeImage()) {
            return Optional.empty();
        }
        try {
            Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
            return Optional.of(
                    (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                            .invoke(
                                    factory.getMethod("getReflectionFactory").invoke(null),
                                    exception,
                                    base.getDeclaredConstructor(String.class)));
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(P2pClients.class)
                    .debug("{} cannot be created from its message", exception.getName(), e);
            return Optional.empty();
        }
    }
}
