package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.actuate.HealthProperties;
import io.barrel.p2p.spring.boot.actuate.P2pHealthIndicator;
import io.barrel.p2p.spring.boot.internal.lifecycle.NodeReadiness;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Auto-configuration of the {@code p2p} health indicator. An application without a node has one too, because an
 * application does not start if a health group names an indicator that does not exist.
 */
@AutoConfiguration(after = P2pAutoConfiguration.class)
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnEnabledHealthIndicator("p2p")
public final class P2pHealthContributorAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
    @EnableConfigurationProperties(HealthProperties.class)
    static class OfNode {

        @Bean
        @ConditionalOnMissingBean(name = {"p2pHealthIndicator", "p2pHealthContributor"})
        P2pHealthIndicator p2pHealthContributor(BarrelP2p node, NodeReadiness readiness) {
            return new P2pHealthIndicator(node, readiness);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnSwitch(value = "barrel.p2p.enabled", havingValue = false)
    static class WithoutNode {

        @Bean
        @ConditionalOnMissingBean(name = {"p2pHealthIndicator", "p2pHealthContributor"})
        HealthIndicator p2pHealthContributor() {
            return () -> Health.unknown().withDetail("state", "disabled").build();
        }
    }
}
