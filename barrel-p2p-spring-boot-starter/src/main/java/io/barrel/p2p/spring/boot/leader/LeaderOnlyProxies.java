package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.StarterAnnotations;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;

/**
 * Creates a proxy for each bean with {@link LeaderOnly} methods. The proxy checks the leadership before a transaction
 * begins, and on the thread that runs an {@code @Async} method. {@code @Scheduled} methods are called through it too.
 * The threads that create beans add problems to a concurrent set, which the {@code -problems} pool reads.
 */
@SuppressWarnings("NullAway.Init") // Spring calls the setters first
final class LeaderOnlyProxies extends AbstractBeanFactoryAwareAdvisingPostProcessor
        implements EnvironmentAware, SmartInitializingSingleton {

    private static final long serialVersionUID = 1L;

    private final transient Supplier<LeaderOnlyExecutor> work;

    /** Collected here, because the node may depend on the bean that is being created. */
    private final transient Set<Problem> problems = ConcurrentHashMap.newKeySet();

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

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        Class<?> type = AopUtils.getTargetClass(bean);
        boolean eligible = isEligible(type);
        if (eligible) {
            check(beanName, type);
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

    private void check(String bean, Class<?> type) {
        Map<Method, LeaderOnly> methods =
                MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<@Nullable LeaderOnly>)
                        method -> AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class));
        methods.forEach((method, annotation) -> {
            AnnotatedMethod annotated = new AnnotatedMethod(beans, bean, type, method, LeaderOnly.class);
            LeaderOnlyMethod.of(annotated, annotation);
            if (isInitMethod(type, method)) {
                problems.add(ProblemCode.CONFIGURATION_IGNORED.warning(
                        bean + "." + method.getName(),
                        "The @LeaderOnly method " + annotated.name()
                                + " runs on every node: Spring calls an init"
                                + " method such as @PostConstruct without the proxy, and before the node starts.",
                        "Use @EventListener(ApplicationReadyEvent.class) instead."));
            }
        });
    }

    @Override
    public void afterSingletonsInstantiated() {
        beans.getBeanProvider(BarrelP2p.class).forEach(node -> {
            problems.forEach(node.problems()::raise);
            // Lazy beans are created later.
            node.problems().check(problems::stream);
        });
    }

    private static boolean isInitMethod(Class<?> type, Method method) {
        return MergedAnnotations.from(method).isPresent("jakarta.annotation.PostConstruct")
                || (InitializingBean.class.isAssignableFrom(type)
                        && method.getName().equals("afterPropertiesSet")
                        && method.getParameterCount() == 0);
    }
}
