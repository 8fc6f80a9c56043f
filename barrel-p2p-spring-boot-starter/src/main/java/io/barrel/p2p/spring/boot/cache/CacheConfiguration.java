package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.local.LocalState;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.SimpleAutowireCandidateResolver;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.cache.actuate.endpoint.CachesEndpoint;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.function.SingletonSupplier;

/** The evictions of caches, whichever cache manager the application has. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(CacheOptions.class)
@ImportRuntimeHints(LocalState.Hints.class)
public final class CacheConfiguration {

    @Bean
    CacheSettings p2pCacheSettings(ConfigurableEnvironment environment) {
        return new CacheSettings(environment);
    }

    @Bean
    P2pCaches p2pCaches(
            ObjectProvider<BarrelP2p> node, ApplicationContext context, CacheOptions options, CacheSettings settings) {
        return new P2pCaches(SingletonSupplier.of(node::getObject), context, options.enabled(), settings);
    }

    @Bean
    SmartInitializingSingleton p2pCachesAttachment(P2pCaches caches) {
        return caches::attach;
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Evictions p2pEvictions(P2pCaches caches) {
        return new EvictionsBean(caches);
    }

    @Bean
    LocalCacheManagers p2pLocalCacheManagers(
            ConfigurableApplicationContext context, P2pCaches caches, CacheOptions options) {
        return new LocalCacheManagers(context, caches, options.enabled());
    }

    @Bean
    @Order(68)
    @ConditionalOnBean(P2pEndpoint.class)
    CacheContributor p2pCacheContributor(
            BarrelP2p node, P2pCaches caches, LocalCacheManagers local, OperationAudit audit) {
        return new CacheContributor(node, caches, local, audit);
    }

    @Bean
    @ConditionalOnClass(name = "org.springframework.transaction.ConfigurableTransactionManager")
    @Conditional(HasCaches.class)
    static BeanPostProcessor p2pTransactionStartListener() {
        return new TransactionStartListener();
    }

    @Bean
    @ConditionalOnClass(name = "org.springframework.cache.transaction.TransactionAwareCacheManagerProxy")
    @ConditionalOnBean(CacheManager.class)
    static BeanPostProcessor p2pTransactionAwareProxyBypass() {
        return new TransactionAwareProxyBypass();
    }

    @Bean
    @Conditional(HasCaches.class)
    static BeanPostProcessor p2pWrappingPostProcessor() {
        return new WrappingPostProcessor();
    }

    static final class HasCaches extends AnyNestedCondition {

        HasCaches() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnBean(CacheAspectSupport.class)
        static final class ByAnnotations {}

        @ConditionalOnBean(CacheManager.class)
        static final class InCode {}
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({CacheMeterBinderProvider.class, MeterBinder.class})
    @ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
    static class MetersConfiguration {

        @Bean
        WrappedCacheMeters p2pWrappedCacheMeters(ObjectProvider<CacheMeterBinderProvider<?>> providers) {
            return new WrappedCacheMeters(providers);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({CachesEndpoint.class, ConditionalOnAvailableEndpoint.class})
    @ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
    @ConditionalOnAvailableEndpoint(CachesEndpoint.class)
    static class CachesEndpointConfiguration {

        @Bean
        @ConditionalOnMissingBean(CachesEndpoint.class)
        ClusterCachesEndpoint cachesEndpoint(ConfigurableListableBeanFactory beans, P2pCaches caches) {
            return new ClusterCachesEndpoint(
                    SimpleAutowireCandidateResolver.resolveAutowireCandidates(beans, CacheManager.class), caches);
        }
    }
}
