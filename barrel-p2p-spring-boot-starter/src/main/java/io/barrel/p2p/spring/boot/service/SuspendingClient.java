package io.barrel.p2p.spring.boot.service;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;

/**
 * A client whose interface has suspend functions of Kotlin. It works as any other client, but these functions suspend
 * their caller until the result is available.
 */
final class SuspendingClient implements InvocationHandler {

    private final InvocationHandler client;
    private final Object suspending;

    SuspendingClient(Class<?> type, InvocationHandler client) {
        this.client = client;
        // Spring's own proxies suspend the caller until the Mono has its value.
        MethodInterceptor call = this::call;
        this.suspending = new ProxyFactory(type, call).getProxy(type.getClassLoader());
    }

    /** Whether an interface has suspend functions that call the service. */
    static boolean isFor(ServiceContract contract) {
        return contract.methods().values().stream()
                .anyMatch(method -> KotlinDetector.isSuspendingFunction(method.method()));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        if (method.isDefault() || !KotlinDetector.isSuspendingFunction(method)) {
            return client.invoke(proxy, method, arguments);
        }
        try {
            ReflectionUtils.makeAccessible(method);
            return method.invoke(suspending, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private Mono<?> call(MethodInvocation call) throws Throwable {
        @Nullable Object[] arguments = call.getArguments();
        @Nullable Object[] declared = Arrays.copyOf(arguments, arguments.length - 1);
        Object result = client.invoke(suspending, call.getMethod(), declared);
        return result instanceof CompletableFuture<?> future ? Mono.fromFuture(future) : Mono.justOrEmpty(result);
    }
}
