package io.barrel.p2p.spring.boot.lock;

import io.barrel.p2p.spring.boot.internal.method.StarterAnnotations;
import java.util.function.Supplier;
import org.springframework.aop.Pointcut;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * Creates a proxy for each bean with {@link P2pLock} methods. It takes the lock before a transaction begins, and on the
 * thread that runs an {@code @Async} method.
 */
final class LockProxies extends AbstractBeanFactoryAwareAdvisingPostProcessor implements EnvironmentAware {

    private static final long serialVersionUID = 1L;
    private static final Pointcut METHODS = new AnnotationMatchingPointcut(null, P2pLock.class, true);

    private final transient Supplier<P2pLocks> locks;

    LockProxies(Supplier<P2pLocks> locks) {
        this.locks = locks;
        setBeforeExistingAdvisors(true);
        // After the post-processor of transactions, and before that of @LeaderOnly, so that only the leader locks.
        setOrder(Ordered.LOWEST_PRECEDENCE - 2);
    }

    @Override
    public void setBeanFactory(BeanFactory beans) {
        super.setBeanFactory(beans);
        this.advisor = new DefaultPointcutAdvisor(METHODS, new LockInterceptor((ConfigurableBeanFactory) beans, locks));
    }

    @Override
    public void setEnvironment(Environment environment) {
        setProxyTargetClass(environment.getProperty("spring.aop.proxy-target-class", Boolean.class, Boolean.TRUE));
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        Object processed = super.postProcessAfterInitialization(bean, beanName);
        if (processed instanceof Advised proxy
                && proxy.getAdvisorCount() > 0
                && proxy.getAdvisors()[0].equals(advisor)) {
            proxy.addAdvisor(new DefaultPointcutAdvisor(METHODS, LockInterceptor.COMMIT_CHECK));
        }
        return processed;
    }

    @Override
    protected boolean isEligible(Class<?> targetClass) {
        return StarterAnnotations.mayBeOn(targetClass) && super.isEligible(targetClass);
    }
}
