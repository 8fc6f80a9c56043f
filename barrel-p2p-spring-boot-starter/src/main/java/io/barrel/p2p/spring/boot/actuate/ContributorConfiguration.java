package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.path.Paths;
import io.barrel.p2p.spring.boot.internal.endpoint.ConsoleAddresses;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.stream.Streams;
import java.util.function.Supplier;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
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
    Uploads p2pUploads() {
        return new Uploads();
    }

    @Bean
    @Order(69)
    BackupContributor p2pBackupContributor(BarrelP2p node, Backups backups, Uploads uploads, OperationAudit audit) {
        return new BackupContributor(node, backups, uploads, audit);
    }

    /** Never lazy, so that events before the first request are recorded, too. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    EventHistory p2pEventHistory(BarrelP2p node) {
        return new EventHistory(node);
    }

    @Bean
    @RegisterReflectionForBinding(GossipDescriptor.class)
    EndpointContributor p2pGossipContributor(BarrelP2p node) {
        return endpoint -> endpoint.section(
                "gossip", () -> GossipDescriptor.of(node.gossip().status()));
    }

    @Bean
    @Order(20)
    MembershipContributor p2pMembershipContributor(BarrelP2p node) {
        return new MembershipContributor(node);
    }

    @Bean
    @Order(65)
    @RegisterReflectionForBinding(SyncDescriptor.class)
    EndpointContributor p2pSyncContributor(BarrelP2p node) {
        Supplier<SyncDescriptor> sync =
                () -> SyncDescriptor.of(node.synchronization().status());
        return endpoint -> {
            endpoint.line("sync", sync);
            endpoint.section("sync", sync);
        };
    }

    @Bean
    @Order(40)
    RevocationContributor p2pRevocationContributor(BarrelP2p node, OperationAudit audit) {
        return new RevocationContributor(node, audit);
    }

    @Bean
    @Order(50)
    @RegisterReflectionForBinding({MemberCounts.class, MembersDescriptor.class})
    EndpointContributor p2pRosterContributor(BarrelP2p node, Environment environment) {
        ConsoleAddresses consoles = new ConsoleAddresses(ConsoleAddresses.endpointPath(environment));
        return endpoint -> {
            endpoint.line("members", () -> MemberCounts.of(node.roster()));
            endpoint.section("members", () -> MembersDescriptor.of(node.roster(), node.services(), consoles));
        };
    }

    @Bean
    @Order(61)
    @RegisterReflectionForBinding(ScopeDescriptor.class)
    EndpointContributor p2pScopeContributor(BarrelP2p node) {
        return endpoint -> {
            endpoint.line("scope", () -> ScopeDescriptor.of(node));
            endpoint.section("scope", () -> ScopeDescriptor.of(node));
        };
    }

    @Bean
    @Order(10)
    RotationContributor p2pRotationContributor(BarrelP2p node, OperationAudit audit) {
        return new RotationContributor(node, audit);
    }

    @Bean
    @Order(30)
    TrustContributor p2pTrustContributor(BarrelP2p node, OperationAudit audit) {
        return new TrustContributor(node, audit);
    }

    @Bean
    @Order(60)
    ServiceContributor p2pServiceContributor(BarrelP2p node) {
        return new ServiceContributor(node);
    }

    @Bean
    @Order(72)
    @RegisterReflectionForBinding(StreamsDescriptor.class)
    EndpointContributor p2pStreamContributor(Streams streams) {
        return endpoint -> endpoint.section("streams", () -> StreamsDescriptor.of(NodeCalls.await(streams.all())));
    }

    @Bean
    @Order(70)
    @RegisterReflectionForBinding(ConnectionsDescriptor.class)
    EndpointContributor p2pConnectionContributor(BarrelP2p node) {
        return endpoint -> {
            endpoint.line("connections", () -> node.connections().size());
            endpoint.section("connections", () -> ConnectionsDescriptor.of(node.connections()));
        };
    }

    @Bean
    @Order(71)
    PathContributor p2pPathContributor(Paths paths) {
        return new PathContributor(paths);
    }

    @Bean
    @Order(73)
    KeyedContributor p2pKeyedContributor(BarrelP2p node) {
        return new KeyedContributor(node);
    }
}
