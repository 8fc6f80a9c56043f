package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.BarrelP2p;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The observations of jobs and reminders. */
@Configuration(proxyBeanMethods = false)
public final class TaskObservationConfiguration {

    @Bean
    @ConditionalOnMissingBean
    TaskObservations p2pTaskObservations(
            BarrelP2p node, ObservationRegistry registry, ObjectProvider<P2pTaskObservationConvention> convention) {
        return new TaskObservations(node, registry, convention.getIfAvailable());
    }
}
