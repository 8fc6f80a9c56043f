package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.shard.Sharding;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/** Elections and shards: their beans, and their sections of the endpoint. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ClaimProperties.class)
public final class LeaderConfiguration {

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    LeaderElection p2pLeaderElection(BarrelP2p node) {
        return node.leaders();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Sharding p2pSharding(BarrelP2p node) {
        return node.shards();
    }

    @Bean
    @Order(62)
    @ConditionalOnBean(P2pEndpoint.class)
    LeaderContributor p2pLeaderContributor(BarrelP2p node, LeaderElection leaders, OperationAudit audit) {
        return new LeaderContributor(node, leaders, audit);
    }

    @Bean
    @Order(64)
    @ConditionalOnBean(P2pEndpoint.class)
    ShardContributor p2pShardContributor(Sharding shards) {
        return new ShardContributor(shards);
    }
}
