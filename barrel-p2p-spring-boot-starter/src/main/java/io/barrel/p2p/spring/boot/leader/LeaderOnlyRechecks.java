package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.spring.boot.internal.method.RetryableMethods;
import java.lang.reflect.Method;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.Pointcuts;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.resilience.annotation.ConcurrencyLimit;

/**
 * Places further checks of the leadership in a proxy, at the advice of {@code @Retryable} and
 * {@code @ConcurrencyLimit}, in which a {@link LeaderOnlyCall} may wait, and behind that of {@code @Async}. No order of
 * an advisor could say "directly behind", so they are inserted by position.
 */
final class LeaderOnlyRechecks {

    private static final Advisor BEFORE =
            advisor(next -> LeaderOnlyCall.of(next).proceedToWait(next));
    private static final Advisor BEHIND =
            advisor(next -> LeaderOnlyCall.of(next).proceedIfHeld(next));

    private LeaderOnlyRechecks() {}

    /** Encloses each such advice of a proxy whose first advisor is the first check. */
    static void addTo(Advised proxy) {
        Advisor[] advisors = proxy.getAdvisors();
        for (int i = advisors.length - 1; i > 0; i--) {
            if (mayWait(advisors[i])) {
                proxy.addAdvisor(i + 1, BEHIND);
                proxy.addAdvisor(i, BEFORE);
            } else if (advisors[i] instanceof PointcutAdvisor async
                    && async.getAdvice() instanceof AsyncExecutionInterceptor) {
                proxy.addAdvisor(i + 1, repeat((PointcutAdvisor) advisors[0], async));
            }
        }
    }

    /** The whole first check, because the executing thread also needs the current leadership and its interrupt. */
    private static Advisor repeat(PointcutAdvisor check, PointcutAdvisor async) {
        return new DefaultPointcutAdvisor(
                Pointcuts.intersection(check.getPointcut(), async.getPointcut()), check.getAdvice());
    }

    /** By name, because the advice of the limit is a private class, and Spring Retry may be absent. */
    private static boolean mayWait(Advisor advisor) {
        String advice = advisor.getAdvice().getClass().getName();
        return advice.startsWith("org.springframework.resilience.") || advice.startsWith("org.springframework.retry.");
    }

    private static Advisor advisor(MethodInterceptor advice) {
        return new DefaultPointcutAdvisor(new WaitingMethods(), advice);
    }

    /** Not the pointcut of the advice itself: that of Spring Retry matches all methods of a class. */
    private static final class WaitingMethods extends StaticMethodMatcherPointcut {

        @Override
        public boolean matches(Method called, Class<?> target) {
            Method method = AopUtils.getMostSpecificMethod(called, target);
            return AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class)
                    && (RetryableMethods.isRetryable(target, method)
                            || AnnotatedElementUtils.hasAnnotation(method, ConcurrencyLimit.class)
                            || AnnotatedElementUtils.hasAnnotation(target, ConcurrencyLimit.class));
        }
    }
}
