package io.barrel.p2p.spring.boot.replica;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pEndpointAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pProperties;
import io.barrel.p2p.spring.boot.autoconfigure.PropertiesCustomizer;
import io.barrel.p2p.spring.boot.health.Readiness;
import io.barrel.p2p.store.Synchronization;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

/** Auto-configuration of the properties of anti-entropy, of the waits for the first contact and synchronization, and of its part of the endpoint. */
@AutoConfiguration(after = {P2pAutoConfiguration.class, P2pEndpointAutoConfiguration.class})
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
@EnableConfigurationProperties(ReplicaProperties.class)
public final class P2pReplicaAutoConfiguration {

    @Bean
    PropertiesCustomizer p2pReplicaProperties(ReplicaProperties properties) {
        return builder -> builder.replica(properties.config());
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Synchronization p2pSynchronization(BarrelP2p node) {
        return node.synchronization();
    }

    @Bean
    @ConditionalOnMissingBean
    SyncGate p2pSyncGate(BarrelP2p node, ConfigurableApplicationContext context) {
        return new SyncGate(node, context);
    }

    @Bean
    @ConditionalOnMissingBean
    JoinGate p2pJoinGate(BarrelP2p node, Readiness readiness, ConfigurableApplicationContext context) {
        return new JoinGate(node, readiness, context);
    }

    @Bean
    @Order(65)
    @ConditionalOnBean(P2pEndpoint.class)
    SyncContributor p2pSyncContributor(BarrelP2p node) {
        return new SyncContributor(node);
    }
}
