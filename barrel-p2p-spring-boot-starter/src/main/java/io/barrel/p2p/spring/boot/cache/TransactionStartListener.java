package io.barrel.p2p.spring.boot.cache;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/** Notifies caches when transactions begin. Adds itself to each transaction manager, also to those that Spring Boot does not configure. */
final class TransactionStartListener implements BeanPostProcessor {

    private static final Logger log = LoggerFactory.getLogger(P2pCaches.class);

    private static final ThreadLocal<Long> start = new ThreadLocal<>();

    private static final TransactionExecutionListener LISTENER = new TransactionExecutionListener() {
        /** Some databases take their snapshot while the transaction begins. */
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

    private final boolean warns;

    /** @param warns whether to warn of a manager whose transactions the caches cannot see */
    TransactionStartListener(boolean warns) {
        this.warns = warns;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof PlatformTransactionManager && bean instanceof ConfigurableTransactionManager manager) {
            List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.add(0, LISTENER);
            manager.setTransactionExecutionListeners(listeners);
        } else if (warns && bean instanceof ReactiveTransactionManager) {
            log.atWarn()
                    .log(
                            "Caches do not see the reactive transactions of {}: a node may load a stale value"
                                    + " between an eviction and its commit. Evict after the transaction has"
                                    + " completed",
                            name);
        }
        return bean;
    }
}
