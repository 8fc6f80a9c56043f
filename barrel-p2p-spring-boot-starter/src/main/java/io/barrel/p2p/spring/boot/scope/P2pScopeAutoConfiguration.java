package io.barrel.p2p.spring.boot.scope;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pEndpointAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pProperties;
import io.barrel.p2p.spring.boot.autoconfigure.PropertiesCustomizer;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Auto-configuration of the scope of names, and of its part of the endpoint. */
@AutoConfiguration(after = {P2pAutoConfiguration.class, P2pEndpointAutoConfiguration.class})
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
@EnableConfigurationProperties(ScopeProperties.class)
public final class P2pScopeAutoConfiguration {

    @Bean
    PropertiesCustomizer p2pScopeProperties(ScopeProperties properties, Environment environment) {
        return builder -> builder.with(properties.config(environment.getProperty("spring.application.name")));
    }

    @Bean
    @Order(61)
    @ConditionalOnBean(P2pEndpoint.class)
    ScopeContributor p2pScopeContributor(BarrelP2p node) {
        return new ScopeContributor(node);
    }
}
