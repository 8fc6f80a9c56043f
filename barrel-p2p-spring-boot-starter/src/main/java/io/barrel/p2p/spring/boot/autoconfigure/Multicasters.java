package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * Publishes node events through the application's multicaster. Spring's own stops at the first listener that throws,
 * so its loop is run here, with its protected methods. Stateless; any thread.
 */
final class Multicasters {

    private static final Method EXECUTOR = method("getTaskExecutor");
    private static final Method LISTENERS =
            method("getApplicationListeners", ApplicationEvent.class, ResolvableType.class);
    private static final Method INVOKE = method("invokeListener", ApplicationListener.class, ApplicationEvent.class);

    /** The methods that are called by reflection. */
    static final List<Method> METHODS = List.of(EXECUTOR, LISTENERS, INVOKE);

    private Multicasters() {}

    private static Method method(String name, Class<?>... parameters) {
        Method method = ReflectionUtils.findMethod(SimpleApplicationEventMulticaster.class, name, parameters);
        ReflectionUtils.makeAccessible(Objects.requireNonNull(method, name));
        return method;
    }

    /** Reports each listener that fails. A multicaster of another class, or with an executor, may throw instead. */
    static void multicast(
            ApplicationEventMulticaster multicaster, NodeApplicationEvent<?> event, Consumer<Throwable> onFailure) {
        ResolvableType type = event.getResolvableType();
        if (multicaster.getClass() == SimpleApplicationEventMulticaster.class
                && ReflectionUtils.invokeMethod(EXECUTOR, multicaster) == null
                && ReflectionUtils.invokeMethod(LISTENERS, multicaster, event, type) instanceof Collection<?> all) {
            ApplicationCode.multicast(() -> all.forEach(listener -> ApplicationCode.run(
                    () -> ReflectionUtils.invokeMethod(INVOKE, multicaster, listener, event), onFailure)));
        } else {
            ApplicationCode.multicast(() -> multicaster.multicastEvent(event, type));
        }
    }
}
