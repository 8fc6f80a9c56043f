package io.barrel.p2p.spring.boot.internal.support;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Reads the objects of libraries on which the starter does not depend, such as spring-orm. Any thread. */
public final class Getters {

    private Getters() {}

    /** Calls a chain of methods without parameters; null if one is missing or returns null. */
    public static @Nullable Object call(@Nullable Object first, String... names) {
        Object value = first;
        for (String name : names) {
            Method getter = value == null ? null : ReflectionUtils.findMethod(value.getClass(), name);
            if (getter == null) {
                return null;
            }
            ReflectionUtils.makeAccessible(getter);
            value = ReflectionUtils.invokeMethod(getter, value);
        }
        return value;
    }
}
