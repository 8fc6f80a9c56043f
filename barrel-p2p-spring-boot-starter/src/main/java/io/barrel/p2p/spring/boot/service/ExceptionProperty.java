package io.barrel.p2p.spring.boot.service;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * A property of an exception other than its message: a field of its class that is public or has a public accessor.
 *
 * @param name its name in JSON
 * @param field the field
 * @param accessor the method that returns it; null if the field is public
 */
record ExceptionProperty(String name, Field field, @Nullable Method accessor) {

    /** The properties of a class and of those of its superclasses that belong to the application. */
    static List<ExceptionProperty> of(Class<?> type) {
        List<ExceptionProperty> properties = new ArrayList<>();
        for (Class<?> current = type;
                current != null && !ServiceContract.isLibraryType(current);
                current = current.getSuperclass()) {
            for (Field field : current.getDeclaredFields()) {
                Method accessor = accessor(current, field);
                if (!Modifier.isStatic(field.getModifiers())
                        && !Modifier.isTransient(field.getModifiers())
                        && !field.isSynthetic()
                        && (accessor != null || Modifier.isPublic(field.getModifiers()))
                        && !isIgnored(field)
                        && (accessor == null || !isIgnored(accessor))) {
                    properties.add(new ExceptionProperty(name(field, accessor), field, accessor));
                }
            }
        }
        return properties;
    }

    private static @Nullable Method accessor(Class<?> type, Field field) {
        String name = StringUtils.capitalize(field.getName());
        for (String method : List.of("get" + name, "is" + name, field.getName())) {
            Method found = ReflectionUtils.findMethod(type, method);
            if (found != null
                    && Modifier.isPublic(found.getModifiers())
                    && !Modifier.isStatic(found.getModifiers())
                    && found.getReturnType() != void.class) {
                return found;
            }
        }
        return null;
    }

    private static boolean isIgnored(AnnotatedElement element) {
        JsonIgnore ignore = element.getAnnotation(JsonIgnore.class);
        return ignore != null && ignore.value();
    }

    private static String name(Field field, @Nullable Method accessor) {
        String given = accessor == null ? "" : name(accessor);
        given = given.isEmpty() ? name(field) : given;
        return given.isEmpty() ? field.getName() : given;
    }

    /** The name that an annotation gives; empty if there is none. */
    static String name(AnnotatedElement element) {
        JsonProperty property = element.getAnnotation(JsonProperty.class);
        return property == null ? "" : property.value();
    }

    Type type() {
        return accessor == null ? field.getGenericType() : accessor.getGenericReturnType();
    }

    void set(Throwable exception, @Nullable Object value) {
        ReflectionUtils.makeAccessible(field);
        ReflectionUtils.setField(field, exception, value);
    }

    @Nullable
    Object of(Throwable exception) {
        if (accessor == null) {
            ReflectionUtils.makeAccessible(field);
            return ReflectionUtils.getField(field, exception);
        }
        ReflectionUtils.makeAccessible(accessor);
        return ReflectionUtils.invokeMethod(accessor, exception);
    }
}
