package io.barrel.p2p.spring.boot.shedlock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

/**
 * Auto-configuration of ShedLock's locks, for an application that has ShedLock and no {@link LockProvider} of its own.
 */
@AutoConfiguration(
        afterName = {
            "io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration",
            "io.barrel.p2p.spring.boot.autoconfigure.P2pEndpointAutoConfiguration"
        })
@ConditionalOnClass(LockProvider.class)
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
public final class P2pShedLockAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(LockProvider.class)
    P2pLockProvider p2pLockProvider(BarrelP2p node) {
        return new P2pLockProvider(node);
    }

    /** Also created for a provider that the application has defined as a bean, such as one that it wraps. */
    @Bean
    @ConditionalOnSingleCandidate(P2pLockProvider.class)
    LockDrainer p2pLockWork(P2pLockProvider provider, ConfigurableListableBeanFactory beans) {
        provider.scheduledLocks(() -> ScheduledLocks.of(beans));
        return new LockDrainer(provider);
    }

    @Bean
    @Order(63)
    @ConditionalOnBean({P2pEndpoint.class, P2pLockProvider.class})
    LockContributor p2pLockContributor(BarrelP2p node, OperationAudit audit) {
        return new LockContributor(node, audit);
    }
}
