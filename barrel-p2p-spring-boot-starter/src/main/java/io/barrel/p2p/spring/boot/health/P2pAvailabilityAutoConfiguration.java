package io.barrel.p2p.spring.boot.health;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.spring.boot.internal.lifecycle.Readiness;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of an {@link ApplicationAvailability} that stays unready while the contacts of a new node refuse
 * it, and is broken when the node has failed for good.
 */
@AutoConfiguration(
        afterName = "io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration",
        before = ApplicationAvailabilityAutoConfiguration.class)
@ConditionalOnBean(Readiness.class)
public final class P2pAvailabilityAutoConfiguration {

    /** Has the name and type of the bean it replaces. Gets the node lazily: its dependencies may need this one. */
    @Bean
    @ConditionalOnMissingBean(ApplicationAvailability.class)
    ApplicationAvailabilityBean applicationAvailability(
            Readiness readiness, ObjectProvider<BarrelP2p> nodes, ConfigurableApplicationContext context) {
        return new HeldAvailability(
                readiness::isHeld, () -> context.isRunning() && hasFailedForGood(nodes.getIfUnique()));
    }

    private static boolean hasFailedForGood(@Nullable BarrelP2p node) {
        return node != null && node.failure().filter(NodeFailure::isPermanent).isPresent();
    }
}
