package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.actuate.OperationAudit;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.autoconfigure.P2pEndpointAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pProperties;
import io.barrel.p2p.spring.boot.autoconfigure.PropertiesCustomizer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

/** Auto-configuration of {@link P2pScheduled} methods, of the options of jobs, and of their part of the endpoint. */
@AutoConfiguration(after = P2pEndpointAutoConfiguration.class)
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
@EnableConfigurationProperties(ScheduleProperties.class)
public final class P2pScheduleAutoConfiguration {

    @Bean
    PropertiesCustomizer p2pScheduleProperties(ScheduleProperties properties) {
        return builder -> builder.with(properties.config());
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Schedules p2pSchedules(BarrelP2p node) {
        return node.schedules();
    }

    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static P2pScheduledRegistrar p2pScheduledRegistrar(
            ConfigurableListableBeanFactory beans, ObjectProvider<Schedules> schedules) {
        return new P2pScheduledRegistrar(beans, schedules::getObject);
    }

    @Bean
    @Order(66)
    @ConditionalOnBean(P2pEndpoint.class)
    ScheduleContributor p2pScheduleContributor(BarrelP2p node, Schedules schedules, OperationAudit audit) {
        return new ScheduleContributor(node, schedules, audit);
    }
}
