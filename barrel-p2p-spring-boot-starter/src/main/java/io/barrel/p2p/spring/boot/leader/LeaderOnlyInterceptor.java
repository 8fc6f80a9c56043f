package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Calls {@link LeaderOnly} methods only on the leader. Any thread may call it; the methods are cached in a concurrent
 * map.
 */
final class LeaderOnlyInterceptor implements MethodInterceptor {

    private final ConfigurableBeanFactory beans;
    private final Supplier<LeaderOnlyExecutor> work;
    private final Map<Method, LeaderOnlyMethod> methods = new ConcurrentHashMap<>();

    LeaderOnlyInterceptor(ConfigurableBeanFactory beans, Supplier<LeaderOnlyExecutor> work) {
        this.beans = beans;
        this.work = work;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        Object target = Objects.requireNonNull(invocation.getThis());
        Method method = AopUtils.getMostSpecificMethod(invocation.getMethod(), AopUtils.getTargetClass(target));
        return work.get().call(methods.computeIfAbsent(method, this::read), invocation);
    }

    private LeaderOnlyMethod read(Method method) {
        LeaderOnly annotation =
                Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class));
        Class<?> type = method.getDeclaringClass();
        return LeaderOnlyMethod.of(
                new AnnotatedMethod(beans, type.getSimpleName(), type, method, LeaderOnly.class), annotation);
    }
}
