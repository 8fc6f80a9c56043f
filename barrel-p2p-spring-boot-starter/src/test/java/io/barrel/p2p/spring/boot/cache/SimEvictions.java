package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.Evictions;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The real evictions of a node, but what arrives waits until the scenario delivers it. One thread at a time. */
final class SimEvictions {

    private final Evictions real;
    private final Runnable beforeSend;
    private final List<Delivery> arrived = new ArrayList<>();

    /** A call of a listener. */
    record Delivery(String description, Runnable call) {}

    SimEvictions(Evictions real, Runnable beforeSend) {
        this.real = real;
        this.beforeSend = beforeSend;
    }

    List<Delivery> arrived() {
        return arrived;
    }

    /** What the application gets. */
    Evictions evictions() {
        return (Evictions) proxy(real, (proxy, method, arguments) -> {
            if (method.getReturnType() != long.class) {
                beforeSend.run();
            }
            Object[] delayed = Arrays.stream(orEmpty(arguments))
                    .map(argument -> isListener(argument) ? delay(argument) : argument)
                    .toArray();
            return ReflectionUtils.invokeMethod(method, real, delayed);
        });
    }

    private static boolean isListener(@Nullable Object argument) {
        return argument instanceof EvictionListener || argument instanceof Consumer;
    }

    @SuppressWarnings("ReferenceEquality") // compared by identity
    private Object delay(Object listener) {
        return proxy(listener, (proxy, method, arguments) -> {
            if (method.getName().equals("equals")) {
                return proxy == arguments[0];
            }
            if (method.getReturnType() != void.class) {
                return ReflectionUtils.invokeMethod(method, listener, arguments);
            }
            arrived.add(new Delivery(
                    describe(method, arguments), () -> ReflectionUtils.invokeMethod(method, listener, arguments)));
            return null;
        });
    }

    /** With four digits of each hash. */
    private static String describe(Method method, Object @Nullable [] arguments) {
        return method.getName()
                + Arrays.toString(orEmpty(arguments)).replaceAll("(\\p{XDigit}{4})\\p{XDigit}{28}", "$1");
    }

    private static Object[] orEmpty(Object @Nullable [] arguments) {
        return Objects.requireNonNullElse(arguments, new Object[0]);
    }

    private static Object proxy(Object target, InvocationHandler handler) {
        return Proxy.newProxyInstance(
                SimEvictions.class.getClassLoader(), ClassUtils.getAllInterfaces(target), handler);
    }
}
