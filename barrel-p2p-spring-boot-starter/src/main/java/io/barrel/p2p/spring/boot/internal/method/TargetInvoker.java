package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ClassUtils;

/**
 * Calls a method of a bean. A method that a proxy cannot override is called on the object behind the proxy, because the
 * proxy's own fields are not initialized. Suspend functions return a future.
 *
 * <p>The threads that call a method share its invoker, whose volatile flag ends the checks once a call has passed them.
 */
public final class TargetInvoker {

    private final Method method;
    private final Consumer<Advised> bypassCheck;
    private volatile boolean checked;

    /**
     * Creates an invoker.
     *
     * @param method the method, accessible
     * @param bypassCheck throws if the method must not be called past a proxy. The start has not seen the proxies of
     *     lazy and scoped beans
     */
    TargetInvoker(Method method, Consumer<Advised> bypassCheck) {
        this.method = method;
        this.bypassCheck = bypassCheck;
    }

    Method method() {
        return method;
    }

    /** Calls the method. An exception that it throws is the cause of the {@link InvocationTargetException}. */
    @Nullable
    Object invoke(Object bean, @Nullable Object[] arguments) throws InvocationTargetException, IllegalAccessException {
        if (!(bean instanceof Advised proxy) || overrides(bean.getClass(), method)) {
            if (!checked) {
                checked = true;
            }
            return KotlinDetector.isSuspendingFunction(method)
                    ? new CoroutineCall(method, bean, arguments)
                    : method.invoke(bean, arguments);
        }
        if (!checked) {
            bypassCheck.accept(proxy);
        }
        TargetSource source = proxy.getTargetSource();
        Object target = target(source);
        try {
            return invoke(target, arguments);
        } finally {
            release(source, target);
        }
    }

    /** Whether a proxy of the given class overrides a method. */
    static boolean overrides(Class<?> proxy, Method method) {
        if (Modifier.isStatic(method.getModifiers()) || Modifier.isPrivate(method.getModifiers())) {
            return false;
        }
        if (Proxy.isProxyClass(proxy)) {
            return true;
        }
        // The method of an interface says nothing about its implementation, which may be final.
        Class<?> extended = ClassUtils.getUserClass(proxy);
        int modifiers = (extended == proxy ? method : AopUtils.getMostSpecificMethod(method, extended)).getModifiers();
        boolean visible = Modifier.isPublic(modifiers)
                || Modifier.isProtected(modifiers)
                || method.getDeclaringClass().getPackage().equals(proxy.getPackage());
        return visible && !Modifier.isFinal(modifiers);
    }

    private static Object target(TargetSource source) throws InvocationTargetException {
        Object target;
        try {
            target = source.getTarget();
        } catch (Exception e) {
            throw new InvocationTargetException(e);
        }
        if (target == null) {
            throw new IllegalStateException("the proxy has no target");
        }
        return target;
    }

    private static void release(TargetSource source, Object target) throws InvocationTargetException {
        if (!source.isStatic()) {
            try {
                source.releaseTarget(target);
            } catch (Exception e) {
                throw new InvocationTargetException(e);
            }
        }
    }

    /** The object behind all proxies of a bean that have a single target. */
    public static Object withoutProxies(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : withoutProxies(target);
    }
}
