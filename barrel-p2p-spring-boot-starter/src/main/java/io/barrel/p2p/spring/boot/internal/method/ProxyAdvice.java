package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;

/** Finds what a proxy adds to the methods of its bean, such as a transaction, retries or another thread. */
final class ProxyAdvice {

    private ProxyAdvice() {}

    /**
     * The advice for a method, even if the proxy cannot override the method.
     *
     * @param target the class of the bean behind the proxy
     */
    static Stream<Advice> of(Advised proxy, Class<?> target, Method method) {
        return Stream.of(proxy.getAdvisors())
                .filter(PointcutAdvisor.class::isInstance)
                .map(PointcutAdvisor.class::cast)
                .filter(advisor -> advisor.getPointcut().getClassFilter().matches(target)
                        && advisor.getPointcut().getMethodMatcher().matches(method, target))
                .map(PointcutAdvisor::getAdvice)
                .filter(advice -> !(advice instanceof ExposeInvocationInterceptor));
    }
}
