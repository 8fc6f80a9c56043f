package io.barrel.p2p.spring.boot.map;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/** A property of an object, found as Spring Boot's binder finds it: by a relaxed name, even if package-private. */
record BeanProperty(Object owner, Method getter, @Nullable Method setter) {

    /** The property that an element of a name refers to; null if it has no getter. */
    static @Nullable BeanProperty find(@Nullable Object owner, ConfigurationPropertyName name, int element) {
        if (owner == null || element >= name.getNumberOfElements()) {
            return null;
        }
        String property = name.getElement(element, Form.UNIFORM);
        Method getter = methods(owner, Set.of("get", "is"), property)
                .filter(method -> method.getParameterCount() == 0)
                .findFirst()
                .orElse(null);
        if (getter == null) {
            return null;
        }
        Method setter = methods(owner, Set.of("set"), property)
                .filter(method -> method.getParameterCount() == 1)
                .filter(method -> method.getParameterTypes()[0].isAssignableFrom(getter.getReturnType()))
                .findFirst()
                .orElse(null);
        return new BeanProperty(owner, getter, setter);
    }

    /** The last property on the way from a bean along a name, if the name leads all the way to it; otherwise null. */
    static @Nullable BeanProperty at(Object bean, int prefix, ConfigurationPropertyName name) {
        BeanProperty property = find(bean, name, prefix);
        for (int i = prefix + 1; property != null && i < name.getNumberOfElements(); i++) {
            property = find(property.get(), name, i);
        }
        return property;
    }

    /** Members of a cluster choose the names, so only those methods count that the binder would call too. */
    private static Stream<Method> methods(Object owner, Set<String> verbs, String property) {
        return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(
                        owner.getClass(), ReflectionUtils.USER_DECLARED_METHODS))
                .filter(method ->
                        (method.getModifiers() & (Modifier.PRIVATE | Modifier.PROTECTED | Modifier.STATIC)) == 0)
                .filter(method -> !method.getDeclaringClass().getName().startsWith("java."))
                .filter(method -> verbs.stream()
                        .anyMatch(verb -> method.getName().replace("_", "").equalsIgnoreCase(verb + property)));
    }

    ResolvableType type() {
        return ResolvableType.forMethodReturnType(getter, owner.getClass());
    }

    /** Whether the rest of a name is a key or an index. */
    boolean isContainer() {
        Class<?> type = type().toClass();
        return Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type) || type.isArray();
    }

    /** Whether binding changes its owner in place. If not, it replaces the owner, as it does a record. */
    boolean isMutable() {
        return Stream.of(owner.getClass().getDeclaredConstructors())
                        .anyMatch(constructor -> constructor.getParameterCount() == 0)
                || setter != null;
    }

    @Nullable
    Object get() {
        ReflectionUtils.makeAccessible(getter);
        return ReflectionUtils.invokeMethod(getter, owner);
    }

    /** Does nothing if there is no setter. */
    void set(@Nullable Object value) {
        if (setter != null) {
            ReflectionUtils.makeAccessible(setter);
            ReflectionUtils.invokeMethod(setter, owner, value);
        }
    }
}
