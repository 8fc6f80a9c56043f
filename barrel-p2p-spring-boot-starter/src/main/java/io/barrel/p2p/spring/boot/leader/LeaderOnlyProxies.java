package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.StarterAnnotations;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;

/**
 * Creates a proxy for each bean with {@link LeaderOnly} methods. The proxy checks the leadership before a transaction
 * begins, and on the thread that runs an {@code @Async} method. {@code @Scheduled} methods are called through it too.
 */
@SuppressWarnings("NullAway.Init") // Spring calls the setters first
final class LeaderOnlyProxies extends AbstractBeanFactoryAwareAdvisingPostProcessor implements EnvironmentAware {

    private static final long serialVersionUID = 1L;

    private final transient Supplier<LeaderOnlyExecutor> work;

    private transient ConfigurableBeanFactory beans;

    LeaderOnlyProxies(Supplier<LeaderOnlyExecutor> work) {
        this.work = work;
        setBeforeExistingAdvisors(true);
        // After the post-processor of transactions, before those of @Async and @Scheduled, which come last.
        setOrder(Ordered.LOWEST_PRECEDENCE - 1);
    }

    @Override
    public void setBeanFactory(BeanFactory beanFactory) {
        super.setBeanFactory(beanFactory);
        this.beans = (ConfigurableBeanFactory) beanFactory;
        this.advisor = new DefaultPointcutAdvisor(
                new AnnotationMatchingPointcut(null, LeaderOnly.class, true), new LeaderOnlyInterceptor(beans, work));
    }

    @Override
    public void setEnvironment(Environment environment) {
        setProxyTargetClass(environment.getProperty("spring.aop.proxy-target-class", Boolean.class, Boolean.TRUE));
    }

    /** Before an init method has run on a node that does not lead. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        Class<?> type = AopUtils.getTargetClass(bean);
        if (isEligible(type)) {
            methodsOf(beanName, type).keySet().forEach(LeaderOnlyMethod::refuseLifecycleMethod);
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        Class<?> type = AopUtils.getTargetClass(bean);
        boolean eligible = isEligible(type);
        if (eligible) {
            methodsOf(beanName, type).forEach(LeaderOnlyMethod::of);
        }
        Object processed = super.postProcessAfterInitialization(bean, beanName);
        if (eligible && processed instanceof Advised proxy && beginsWithCheck(proxy)) {
            LeaderOnlyRechecks.addTo(proxy);
        }
        return processed;
    }

    private boolean beginsWithCheck(Advised proxy) {
        return proxy.getAdvisorCount() > 0 && proxy.getAdvisors()[0].equals(advisor);
    }

    @Override
    protected boolean isEligible(Class<?> targetClass) {
        return StarterAnnotations.mayBeOn(targetClass) && super.isEligible(targetClass);
    }

    private Map<AnnotatedMethod, LeaderOnly> methodsOf(String bean, Class<?> type) {
        Map<AnnotatedMethod, LeaderOnly> methods = new LinkedHashMap<>();
        MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<@Nullable LeaderOnly>)
                        method -> AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class))
                .forEach((method, annotation) ->
                        methods.put(new AnnotatedMethod(beans, bean, type, method, LeaderOnly.class), annotation));
        return methods;
    }
}
