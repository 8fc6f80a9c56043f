package io.barrel.p2p.spring.boot.lock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Auto-configuration of {@link P2pLocks} and {@link P2pLock} methods. */
@AutoConfiguration(afterName = "io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration")
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
public final class P2pLockAutoConfiguration {

    /** Lazy, so that a node whose application does not use it takes no part. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    P2pLocks p2pLocks(BarrelP2p node) {
        return new P2pLocks(node);
    }

    /** Needed in each context, because it processes only beans of its own context. */
    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static LockProxies p2pLockProxies(ObjectProvider<P2pLocks> locks) {
        return new LockProxies(locks::getObject);
    }

    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static LockRegistrar p2pLockRegistrar(ConfigurableListableBeanFactory beans, ObjectProvider<P2pLocks> locks) {
        return new LockRegistrar(beans, locks::getObject);
    }
}
