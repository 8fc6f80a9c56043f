package io.barrel.p2p.spring.boot.service;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The fields that an exception inherits from a library, such as the SQL state of an {@code SQLException}. They are not
 * sent, so an exception in which they are set is created from its message only if no declared type can be rebuilt. Any
 * thread.
 */
final class InheritedState {

    private InheritedState() {}

    /**
     * Whether such fields of an exception differ from those of a copy that is created from its message. The fields of
     * {@link Throwable} do not count.
     */
    static boolean isSetIn(Throwable thrown) {
        Class<?> type = thrown.getClass();
        if (fields(type).findAny().isEmpty()) {
            return false;
        }
        // The caller may know only a superclass.
        Constructor<?> constructor = lineage(type)
                .flatMap(superclass -> MessageConstructors.of(superclass).stream())
                .findFirst()
                .orElse(null);
        try {
            return constructor == null
                    || !values(thrown).equals(values((Throwable) constructor.newInstance(thrown.getMessage())));
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(P2pService.class).debug("The state of {} cannot be read", type.getName(), e);
            return true;
        }
    }

    private static Stream<Class<?>> lineage(Class<?> exception) {
        return Stream.iterate(exception, type -> type != Throwable.class, Class::getSuperclass);
    }

    private static Stream<Field> fields(Class<?> exception) {
        return lineage(exception)
                .filter(ServiceContract::isLibraryType)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    /** The getters of its class stand in for a field that a module of the JDK hides. */
    private static List<@Nullable Object> values(Throwable exception) throws ReflectiveOperationException {
        List<@Nullable Object> values = new ArrayList<>();
        for (Field field : fields(exception.getClass()).toList()) {
            if (field.trySetAccessible()) {
                values.add(comparable(field.get(exception), field.getType(), exception));
            } else {
                for (Method getter : getters(field.getDeclaringClass())) {
                    values.add(comparable(getter.invoke(exception), getter.getReturnType(), exception));
                }
            }
        }
        return values;
    }

    /**
     * The cause counts as unset, because no exception is sent with it. An object without {@code equals}, such as the
     * response of a JAX-RS exception, counts by its primitive properties.
     */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    private static @Nullable Object comparable(@Nullable Object value, Class<?> declared, Throwable exception)
            throws ReflectiveOperationException {
        if (value == null || value == exception.getCause()) {
            return null;
        }
        if (value.getClass().getMethod("equals", Object.class).getDeclaringClass() != Object.class) {
            return value;
        }
        List<Object> properties = new ArrayList<>();
        for (Method getter : getters(declared)) {
            if (getter.getReturnType().isPrimitive()) {
                properties.add(getter.invoke(value));
            }
        }
        return properties;
    }

    private static List<Method> getters(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && method.getParameterCount() == 0)
                .filter(method -> method.getName().matches("(get|is|has)[A-Z].*"))
                .toList();
    }
}
