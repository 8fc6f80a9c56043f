package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/** Notifies caches when transactions begin. Adds itself to each transaction manager, auto-configured or not. */
@SuppressWarnings("NullAway.Init") // Spring calls the setters first
final class TransactionStartListener
        implements BeanPostProcessor, BeanFactoryAware, EnvironmentAware, SmartInitializingSingleton {

    private static final ThreadLocal<Long> start = new ThreadLocal<>();

    private static final TransactionExecutionListener LISTENER = new TransactionExecutionListener() {
        // Some databases take their snapshot while the transaction begins.
        @Override
        public void beforeBegin(TransactionExecution transaction) {
            start.set(CacheClock.now());
        }

        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            Long before = start.get();
            start.remove();
            if (failure == null && before != null && transaction.isNewTransaction()) {
                CacheSynchronization.onBegin(before);
            }
        }
    };

    private ListableBeanFactory beans;

    /** Whether to warn of a manager whose transactions the caches cannot see. */
    private boolean warns;

    @Override
    public void setBeanFactory(BeanFactory beanFactory) {
        this.beans = (ListableBeanFactory) beanFactory;
    }

    @Override
    public void setEnvironment(Environment environment) {
        this.warns = CacheOptions.isEnabled(environment);
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof PlatformTransactionManager && bean instanceof ConfigurableTransactionManager manager) {
            List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.add(0, LISTENER);
            manager.setTransactionExecutionListeners(listeners);
        }
        return bean;
    }

    @Override
    public void afterSingletonsInstantiated() {
        String managers = String.join(", ", beans.getBeanNamesForType(ReactiveTransactionManager.class, true, false));
        if (warns && !managers.isEmpty()) {
            Problem problem = ProblemCode.GUARANTEE_WEAKENED.warning(
                    "reactive-transactions",
                    "Caches do not see the reactive transactions of " + managers
                            + ": a node may load a stale value between an eviction and its commit.",
                    "Evict after the transaction has completed, then acknowledge this problem.");
            beans.getBean(BarrelP2p.class).problems().raise(problem);
        }
    }
}
