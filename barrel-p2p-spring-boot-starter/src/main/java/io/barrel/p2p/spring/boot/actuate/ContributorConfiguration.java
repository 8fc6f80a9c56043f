package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.path.Paths;
import io.barrel.p2p.spring.boot.internal.endpoint.ConsoleAddresses;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.support.MovedFrom;
import io.barrel.p2p.stream.Streams;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** The sections and operations of the endpoint, except those that the package of a feature adds. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBean(P2pEndpoint.class)
public final class ContributorConfiguration {

    @Bean
    @MovedFrom("backup.P2pBackupAutoConfiguration")
    Uploads p2pUploads() {
        return new Uploads();
    }

    @Bean
    @MovedFrom("backup.P2pBackupAutoConfiguration")
    @Order(69)
    BackupContributor p2pBackupContributor(BarrelP2p node, Backups backups, Uploads uploads, OperationAudit audit) {
        return new BackupContributor(node, backups, uploads, audit);
    }

    /** Never lazy, so that events before the first request are recorded, too. */
    @Bean
    @MovedFrom("event.P2pEventAutoConfiguration")
    @Lazy(false)
    @ConditionalOnMissingBean
    EventHistory p2pEventHistory(BarrelP2p node) {
        return new EventHistory(node);
    }

    @Bean
    @MovedFrom("gossip.P2pGossipAutoConfiguration")
    GossipContributor p2pGossipContributor(BarrelP2p node) {
        return new GossipContributor(node);
    }

    @Bean
    @MovedFrom("membership.P2pMembershipAutoConfiguration")
    @Order(20)
    MembershipContributor p2pMembershipContributor(BarrelP2p node) {
        return new MembershipContributor(node);
    }

    @Bean
    @MovedFrom("replica.P2pReplicaAutoConfiguration")
    @Order(65)
    SyncContributor p2pSyncContributor(BarrelP2p node) {
        return new SyncContributor(node);
    }

    @Bean
    @MovedFrom("revocation.P2pRevocationAutoConfiguration")
    @Order(40)
    RevocationContributor p2pRevocationContributor(BarrelP2p node, OperationAudit audit) {
        return new RevocationContributor(node, audit);
    }

    @Bean
    @MovedFrom("roster.P2pRosterAutoConfiguration")
    @Order(50)
    RosterContributor p2pRosterContributor(BarrelP2p node, Environment environment) {
        return new RosterContributor(node, new ConsoleAddresses(ConsoleAddresses.endpointPath(environment)));
    }

    @Bean
    @MovedFrom("scope.P2pScopeAutoConfiguration")
    @Order(61)
    ScopeContributor p2pScopeContributor(BarrelP2p node) {
        return new ScopeContributor(node);
    }

    @Bean
    @MovedFrom("security.P2pSecurityAutoConfiguration")
    @Order(10)
    RotationContributor p2pRotationContributor(BarrelP2p node, OperationAudit audit) {
        return new RotationContributor(node, audit);
    }

    @Bean
    @MovedFrom("security.P2pSecurityAutoConfiguration")
    @Order(30)
    TrustContributor p2pTrustContributor(BarrelP2p node, OperationAudit audit) {
        return new TrustContributor(node, audit);
    }

    @Bean
    @MovedFrom("service.P2pServiceSectionAutoConfiguration")
    @Order(60)
    ServiceContributor p2pServiceContributor(BarrelP2p node) {
        return new ServiceContributor(node);
    }

    @Bean
    @MovedFrom("stream.P2pStreamAutoConfiguration")
    @Order(72)
    StreamContributor p2pStreamContributor(Streams streams) {
        return new StreamContributor(streams);
    }

    @Bean
    @MovedFrom("transport.P2pTransportAutoConfiguration")
    @Order(70)
    ConnectionContributor p2pConnectionContributor(BarrelP2p node) {
        return new ConnectionContributor(node);
    }

    @Bean
    @MovedFrom("transport.P2pTransportAutoConfiguration")
    @Order(71)
    PathContributor p2pPathContributor(Paths paths) {
        return new PathContributor(paths);
    }
}
