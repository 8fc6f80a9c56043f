package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import java.util.Comparator;
import java.util.function.BinaryOperator;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;

/** Auto-configuration of {@link LeaderOnly} methods. */
@AutoConfiguration(afterName = "io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration")
@ConditionalOnBean({LeaderElection.class, P2pProperties.class})
public final class P2pLeaderOnlyAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    LeaderOnlyExecutor p2pLeaderWork(
            ObjectProvider<LeaderElection> leaders,
            ObjectProvider<Candidacy> candidacies,
            ObjectProvider<ClaimProperties> claims,
            ObjectProvider<BarrelP2pConfig> config) {
        ClaimProperties properties = claims.getIfAvailable(() -> ClaimProperties.DEFAULT);
        return new LeaderOnlyExecutor(
                leaders::getObject, candidacies::stream, new ElectionWait(() -> usualWait(properties, config)));
    }

    private static Duration usualWait(ClaimProperties claims, ObjectProvider<BarrelP2pConfig> config) {
        return config.stream()
                .flatMap(node -> PartConfigs.find(node.parts(), LeaseConfig.class).stream())
                .filter(LeaseConfig::withDatabase)
                .map(LeaseConfig::duration)
                .reduce(claims.arrivalTimeout(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    /** Needed in each context, because it processes only beans of its own context. */
    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static LeaderOnlyProxies p2pLeaderOnlyProxies(ObjectProvider<LeaderOnlyExecutor> work) {
        return new LeaderOnlyProxies(work::getObject);
    }

    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static LeaderOnlyRegistrar p2pLeaderOnlyRegistrar(
            ConfigurableListableBeanFactory beans, ObjectProvider<LeaderOnlyExecutor> work) {
        return new LeaderOnlyRegistrar(beans, work::getObject);
    }
}
