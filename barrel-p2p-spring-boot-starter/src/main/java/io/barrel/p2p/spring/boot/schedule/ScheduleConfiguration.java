package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.lifecycle.ScheduledWork;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Jobs, {@link P2pScheduled} methods, and their section of the endpoint. */
@Configuration(proxyBeanMethods = false)
public final class ScheduleConfiguration {

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Schedules p2pSchedules(BarrelP2p node) {
        return node.schedules();
    }

    /** A fallback, so that an application that injects one {@code ScheduledTaskHolder} still gets Spring's. */
    @Bean
    @Fallback
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static P2pScheduledRegistrar p2pScheduledRegistrar(
            ConfigurableListableBeanFactory beans, ObjectProvider<Schedules> schedules, Environment environment) {
        return new P2pScheduledRegistrar(beans, schedules::getObject, ScheduledWork.isEnabled(environment));
    }

    @Bean
    @Order(66)
    @ConditionalOnBean(P2pEndpoint.class)
    ScheduleContributor p2pScheduleContributor(BarrelP2p node, Schedules schedules, OperationAudit audit) {
        return new ScheduleContributor(node, schedules, audit);
    }
}
