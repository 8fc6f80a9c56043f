package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.claim.PartitionPolicy;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.file.FileTransfer;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.path.Paths;
import io.barrel.p2p.relay.RelayConfig;
import io.barrel.p2p.spring.boot.actuate.AuditConfiguration;
import io.barrel.p2p.spring.boot.actuate.ContributorConfiguration;
import io.barrel.p2p.spring.boot.cache.CacheConfiguration;
import io.barrel.p2p.spring.boot.internal.lifecycle.ContainerDirectoryCheck;
import io.barrel.p2p.spring.boot.internal.lifecycle.NodeReadiness;
import io.barrel.p2p.spring.boot.internal.lifecycle.Readiness;
import io.barrel.p2p.spring.boot.internal.lifecycle.ReadinessGate;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.jdbc.JdbcProperties;
import io.barrel.p2p.spring.boot.leader.ClaimProperties;
import io.barrel.p2p.spring.boot.leader.LeaderConfiguration;
import io.barrel.p2p.spring.boot.map.MapConfiguration;
import io.barrel.p2p.spring.boot.schedule.ReminderConfiguration;
import io.barrel.p2p.spring.boot.schedule.ScheduleConfiguration;
import io.barrel.p2p.store.Synchronization;
import io.barrel.p2p.stream.Streams;
import io.barrel.p2p.transport.DatagramRelay;
import java.util.Objects;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Auto-configuration of a node's capabilities: their properties, their beans, and their sections of the endpoint. */
@AutoConfiguration(
        after = {P2pEndpointAutoConfiguration.class, P2pListenerAutoConfiguration.class},
        beforeName = "org.springframework.boot.cache.autoconfigure.CachesEndpointAutoConfiguration")
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
@EnableConfigurationProperties({
    ChannelGcProperties.class,
    DiscoveryProperties.class,
    GossipProperties.class,
    LeaseProperties.class,
    LinkProperties.class,
    MembershipProperties.class,
    MemoryProperties.class,
    MessagingProperties.class,
    PathProperties.class,
    ProxyProperties.class,
    ReplicaProperties.class,
    RosterProperties.class,
    RouterProperties.class,
    ScheduleProperties.class,
    ScopeProperties.class,
    ShedLockProperties.class,
    SocketProperties.class,
    StreamProperties.class
})
@Import({
    CacheConfiguration.class,
    LeaderConfiguration.class,
    MapConfiguration.class,
    ReminderConfiguration.class,
    ScheduleConfiguration.class,
    ContributorConfiguration.class,
    AuditConfiguration.class
})
public final class P2pCapabilitiesAutoConfiguration {

    @Bean
    PropertiesCustomizer p2pDiscoveryProperties(
            P2pProperties node, DiscoveryProperties properties, ListableBeanFactory beans) {
        return builder -> builder.discovery(new DiscoverySelection(beans, node).select(properties));
    }

    @Bean
    PropertiesCustomizer p2pGossipProperties(GossipProperties properties) {
        return builder -> builder.gossip(properties.config());
    }

    @Bean
    PropertiesCustomizer p2pClaimProperties(ClaimProperties properties) {
        return builder -> builder.with(properties.config());
    }

    @Bean
    PropertiesCustomizer p2pLeaseProperties(
            LeaseProperties lease,
            ShedLockProperties locks,
            ClaimProperties claims,
            ObjectProvider<JdbcProperties> database,
            ObjectProvider<LeaseArbiter> arbiter,
            Environment environment) {
        return builder -> {
            LeaseArbiter leases = arbiter.getIfAvailable();
            boolean withDatabase = leases != null && database.stream().anyMatch(JdbcProperties::enabled);
            boolean leasesLocks = withDatabase && claims.duringPartition() == PartitionPolicy.CONSISTENCY;
            builder.with(LeaseConfig.builder()
                    .arbiter(leases)
                    .withDatabase(withDatabase)
                    .duration(lease.duration())
                    .lockGuarantee(Objects.requireNonNullElse(
                            locks.guarantee(), leasesLocks ? Guarantee.EXCLUSIVE : Guarantee.BEST_EFFORT))
                    .always(isAlwaysLeased(PropertyBindHandler.binder(environment), leases != null))
                    .build());
        };
    }

    /** Reads the properties itself, because those of the database have no bean while it is turned off. */
    private static boolean isAlwaysLeased(Binder binder, boolean hasArbiter) {
        String prefix = P2pProperties.PREFIX + ".jdbc";
        if (!binder.bind(prefix + ".lease.always", Boolean.class).orElseGet(() -> false)) {
            return false;
        }
        JdbcProperties jdbc = binder.bindOrCreate(prefix, JdbcProperties.class);
        requireForLeases(jdbc.enabled(), "the database", "enabled");
        requireForLeases(hasArbiter, "an arbiter for its leases", "lease.enabled");
        requireForLeases(
                jdbc.store().enabled(), "the store, from which a node learns what others did", "store.enabled");
        requireForLeases(jdbc.discovery().enabled(), "discovery, which detects unreachable nodes", "discovery.enabled");
        return true;
    }

    private static void requireForLeases(boolean present, String part, String property) {
        if (!present) {
            throw new InvalidConfigurationException(
                    "jdbc.lease.always", true, "needs " + part + ": set barrel.p2p.jdbc." + property + "=true");
        }
    }

    @Bean
    PropertiesCustomizer p2pMembershipProperties(MembershipProperties properties) {
        return builder -> builder.membership(properties.config());
    }

    @Bean
    PropertiesCustomizer p2pMessagingProperties(MessagingProperties properties) {
        return builder -> builder.messaging(properties.config());
    }

    @Bean
    PropertiesCustomizer p2pMemoryProperties(MemoryProperties properties) {
        return builder -> builder.with(properties.config());
    }

    @Bean
    PropertiesCustomizer p2pRelayProperties(RouterProperties router, ProxyProperties proxy) {
        return builder -> builder.relay(
                new RelayConfig(router.maxInFlight(), router.cacheSweepPeriod(), proxy.castMaxInFlight()));
    }

    @Bean
    PropertiesCustomizer p2pReplicaProperties(ReplicaProperties properties) {
        return builder -> builder.replica(properties.config());
    }

    @Bean
    PropertiesCustomizer p2pRosterProperties(RosterProperties properties) {
        return builder -> builder.roster(properties.config());
    }

    @Bean
    PropertiesCustomizer p2pScheduleProperties(ScheduleProperties properties) {
        return builder -> builder.with(properties.config());
    }

    @Bean
    PropertiesCustomizer p2pScopeProperties(ScopeProperties properties, Environment environment) {
        return builder -> builder.with(properties.config(environment.getProperty("spring.application.name")));
    }

    @Bean
    PropertiesCustomizer p2pStreamProperties(StreamProperties properties) {
        return builder -> builder.with(properties.config());
    }

    @Bean
    PropertiesCustomizer p2pLinkProperties(
            LinkProperties link, PathProperties path, SocketProperties socket, ChannelGcProperties channelGc) {
        return builder -> builder.link(link.config())
                .with(path.config())
                .channelGc(channelGc.config())
                .maxPendingHandshakes(socket.maxPendingHandshakes())
                .retryAbove(socket.retryAbove());
    }

    @Bean
    PropertiesCustomizer p2pDatagramRelay(ObjectProvider<DatagramRelay> relay) {
        return builder -> relay.ifAvailable(builder::with);
    }

    @Bean
    @ConditionalOnMissingBean
    ContainerDirectoryCheck p2pContainerDirectoryCheck(BarrelP2p node, ConfigurableApplicationContext context) {
        return new ContainerDirectoryCheck(node, context);
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Backups p2pBackups(BarrelP2p node) {
        return node.backups();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Synchronization p2pSynchronization(BarrelP2p node) {
        return node.synchronization();
    }

    @Bean
    @ConditionalOnMissingBean
    @Lazy(false)
    ReadinessGate p2pReadinessGate(
            BarrelP2p node,
            NodeReadiness readiness,
            Readiness application,
            ConfigurableApplicationContext context,
            ObjectProvider<SharedStoreConfig> database) {
        return new ReadinessGate(node, readiness, application, context, database.getIfAvailable());
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Streams p2pStreams(BarrelP2p node) {
        return node.streams();
    }

    @Bean
    @ConditionalOnMissingBean
    FileTransfer p2pFileTransfer(Streams streams) {
        return new FileTransfer(streams);
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Paths p2pPaths(BarrelP2p node) {
        return node.paths();
    }
}
