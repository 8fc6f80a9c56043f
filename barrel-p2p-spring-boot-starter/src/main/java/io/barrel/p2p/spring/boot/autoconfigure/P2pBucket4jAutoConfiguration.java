package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.bucket4j.P2pProxyManager;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import io.github.bucket4j.distributed.proxy.ClientSideConfig;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration of Bucket4j's proxy managers. They are lazy, so that nodes whose application uses only local
 * buckets own none. Spring Cloud Gateway looks for the asynchronous one, and takes Redis if it has that.
 */
@AutoConfiguration(
        after = P2pAutoConfiguration.class,
        afterName = "org.springframework.cloud.gateway.config.GatewayRedisAutoConfiguration",
        beforeName = "org.springframework.cloud.gateway.config.GatewayAutoConfiguration")
@ConditionalOnClass(name = "io.github.bucket4j.distributed.serialization.SerializationStyle")
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
@ConditionalOnSwitch(P2pProperties.PREFIX + ".bucket4j.enabled")
@ConditionalOnMissingBean(
        type = {
            "io.github.bucket4j.distributed.proxy.ProxyManager",
            "io.github.bucket4j.distributed.proxy.AsyncProxyManager",
            "org.springframework.cloud.gateway.filter.ratelimit.RateLimiter"
        })
@EnableConfigurationProperties(Bucket4jProperties.class)
public final class P2pBucket4jAutoConfiguration {

    @Bean
    SmartInitializingSingleton p2pBucketOwner(BarrelP2p node, Bucket4jProperties properties) {
        return () -> P2pProxyManager.standBy(node, properties.heapPercent());
    }

    @Bean
    @Lazy
    ProxyManager<String> p2pProxyManager(
            BarrelP2p node,
            Bucket4jProperties properties,
            ObjectProvider<ClientSideConfig> configs,
            ObjectProvider<ExpirationAfterWriteStrategy> expirations) {

        ClientSideConfig config = configs.getIfAvailable(ClientSideConfig::getDefault);
        ExpirationAfterWriteStrategy expiration = expirations.getIfAvailable();
        return new P2pProxyManager(
                node,
                expiration == null ? config : config.withExpirationAfterWriteStrategy(expiration),
                properties.heapPercent());
    }

    @Bean
    @Lazy
    AsyncProxyManager<String> p2pAsyncProxyManager(ProxyManager<String> p2pProxyManager) {
        return p2pProxyManager.asAsync();
    }
}
