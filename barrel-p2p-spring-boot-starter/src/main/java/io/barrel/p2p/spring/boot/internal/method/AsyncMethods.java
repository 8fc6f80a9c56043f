package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.Method;
import java.util.concurrent.Future;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/** Checks methods that Spring runs on another thread, with {@link Async}. */
final class AsyncMethods {

    private AsyncMethods() {}

    /** Whether a method is async and Spring throws on calls, as it returns neither {@code void} nor a future. */
    static boolean hasInvalidReturnType(ConfigurableBeanFactory beans, String bean, Class<?> target, Method method) {
        Class<?> returned = method.getReturnType();
        boolean fits = returned == void.class || Future.class.isAssignableFrom(returned);
        return !fits && isAsync(beans, bean, target, method);
    }

    /** Whether a method is asynchronous. */
    static boolean isAsync(ConfigurableBeanFactory beans, String bean, Class<?> target, Method method) {
        if (!TargetInvoker.overrides(target, method)) {
            return false;
        }
        Object singleton = beans.getSingleton(bean);
        if (singleton != null && !(singleton instanceof FactoryBean)) {
            return singleton instanceof Advised proxy
                    && TargetInvoker.overrides(singleton.getClass(), method)
                    && ProxyAdvice.of(proxy, target, method).anyMatch(AsyncExecutionInterceptor.class::isInstance);
        }
        return beans.containsBean(TaskManagementConfigUtils.ASYNC_ANNOTATION_PROCESSOR_BEAN_NAME)
                && (AnnotatedElementUtils.hasAnnotation(method, Async.class)
                        || AnnotatedElementUtils.hasAnnotation(target, Async.class));
    }
}
