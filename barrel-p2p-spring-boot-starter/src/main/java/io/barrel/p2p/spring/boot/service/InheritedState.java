package io.barrel.p2p.spring.boot.service;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;

/**
 * What an exception inherits from a library, such as the SQL state of an {@code SQLException}. Only a constructor can
 * restore it, so the caller compares what it has created with the original. The state of {@link Throwable} does not
 * count. Any thread.
 */
final class InheritedState {

    private static final Logger logger = LoggerFactory.getLogger(P2pService.class);

    /** A longer text, such as the body of a response, is replaced by {@link #HASH} and its hash code. */
    private static final int MAX_TEXT = 256;

    private static final String HASH = "#";

    private InheritedState() {}

    static boolean existsIn(Class<?> exception) {
        return owners(exception).findAny().isPresent();
    }

    /**
     * The values of the public fields and getters as texts, by {@link #key}; null is the empty text. An object such as
     * the response of a JAX-RS exception counts by its primitive properties, unless it is null or the cause.
     */
    static Map<String, String> of(Throwable exception) {
        Map<String, String> state = new TreeMap<>();
        for (Class<?> owner : owners(exception.getClass()).toList()) {
            try {
                for (Field field : owner.getFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        add(state, key(field.getName()), field.getType(), field.get(exception), exception);
                    }
                }
                for (Method getter : getters(owner)) {
                    add(state, key(getter.getName()), getter.getReturnType(), getter.invoke(exception), exception);
                }
            } catch (ReflectiveOperationException e) {
                logger.debug("The state of {} cannot be read", owner.getName(), e);
            }
        }
        return state;
    }

    /** The same for a field, its getter and a parameter, such as {@code getSQLState} and {@code sqlState}. */
    static String key(String name) {
        return name.replaceFirst("^(get|is)(?=[A-Z])", "").toLowerCase(Locale.ROOT);
    }

    /** Whether a class inherits a text or an {@code int} of that name, which a parameter of that type can take. */
    static boolean offers(Class<?> exception, String name, Class<?> type) {
        return (type == String.class || type == int.class)
                && owners(exception)
                        .flatMap(owner -> getters(owner).stream())
                        .anyMatch(getter -> getter.getReturnType() == type
                                && key(getter.getName()).equals(key(name)));
    }

    /** The argument for a parameter that {@link #offers} accepts. */
    static @Nullable Object argument(String text, Class<?> type) {
        if (type == int.class) {
            return Integer.valueOf(text);
        }
        return text.isEmpty() || text.startsWith(HASH) ? null : text;
    }

    /** Whether an exception has the values of the original, as far as both have them. */
    static boolean matches(Throwable created, Map<String, String> original) {
        Map<String, String> common = of(created);
        common.keySet().retainAll(original.keySet());
        return original.entrySet().containsAll(common.entrySet());
    }

    /** Whether the state of an exception differs from that of a copy that {@link MessageConstructors} create. */
    static boolean isSetIn(Throwable thrown) {
        Class<?> type = thrown.getClass();
        if (!existsIn(type)) {
            return false;
        }
        // The caller may know only a superclass.
        Constructor<?> constructor = lineage(type)
                .flatMap(superclass -> MessageConstructors.of(superclass).stream())
                .findFirst()
                .orElse(null);
        try {
            return constructor == null
                    || !of(thrown).equals(of((Throwable) constructor.newInstance(thrown.getMessage())));
        } catch (ReflectiveOperationException e) {
            logger.debug("{} cannot be created from its message", type.getName(), e);
            return true;
        }
    }

    private static Stream<Class<?>> lineage(Class<?> exception) {
        return Stream.iterate(exception, type -> type != Throwable.class, Class::getSuperclass);
    }

    private static Stream<Class<?>> owners(Class<?> exception) {
        return lineage(exception)
                .filter(ServiceContract::isLibraryType)
                .filter(type -> Stream.of(type.getDeclaredFields())
                        .anyMatch(field -> !Modifier.isStatic(field.getModifiers())));
    }

    @SuppressWarnings("ReferenceEquality") // compared by identity
    private static void add(
            Map<String, String> state, String name, Class<?> declared, @Nullable Object value, Throwable exception)
            throws ReflectiveOperationException {
        if (BeanUtils.isSimpleValueType(value == null ? declared : value.getClass())) {
            // Spring's message codes contain the name of the class, and the caller may create a superclass.
            String text =
                    Objects.toString(value, "").replace(exception.getClass().getName(), "");
            state.put(name, text.length() > MAX_TEXT ? HASH + text.hashCode() : text);
        } else if (value != null && value != exception.getCause()) {
            for (Method getter : getters(declared)) {
                if (getter.getReturnType().isPrimitive()) {
                    state.put(name + "." + key(getter.getName()), String.valueOf(getter.invoke(value)));
                }
            }
        }
    }

    private static List<Method> getters(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && method.getParameterCount() == 0)
                .filter(method -> !method.getName().equals("getMessage"))
                .filter(method -> method.getName().matches("(get|is|has)[A-Z].*"))
                .toList();
    }
}
