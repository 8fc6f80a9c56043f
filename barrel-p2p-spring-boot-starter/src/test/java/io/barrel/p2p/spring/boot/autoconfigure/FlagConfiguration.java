package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.flag.Flags;
import io.barrel.p2p.spring.boot.flag.FlagContributor;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Beans that a real capability has in the auto-configuration and in {@code ContributorConfiguration}. */
@AutoConfiguration(after = P2pEndpointAutoConfiguration.class)
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
@EnableConfigurationProperties(FlagProperties.class)
public final class FlagConfiguration {

    @Bean
    PropertiesCustomizer p2pFlagProperties(FlagProperties properties) {
        return builder -> builder.with(properties.config());
    }

    @Bean
    FlagContributor p2pFlagContributor(BarrelP2p node, Flags flags) {
        return new FlagContributor(node, flags);
    }
}
