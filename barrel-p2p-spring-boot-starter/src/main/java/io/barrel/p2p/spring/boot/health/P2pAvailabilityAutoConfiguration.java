package io.barrel.p2p.spring.boot.health;

import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.context.annotation.Bean;

/** Auto-configuration of an {@link ApplicationAvailability} that stays unready while the contacts of a new node refuse it. */
@AutoConfiguration(after = P2pAutoConfiguration.class, before = ApplicationAvailabilityAutoConfiguration.class)
@ConditionalOnBean(Readiness.class)
public final class P2pAvailabilityAutoConfiguration {

    /** Has the name and the type of the bean that it replaces. */
    @Bean
    @ConditionalOnMissingBean(ApplicationAvailability.class)
    ApplicationAvailabilityBean applicationAvailability(Readiness readiness) {
        return new HeldAvailability(readiness::isHeld);
    }
}
