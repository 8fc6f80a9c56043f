package io.barrel.p2p.spring.boot.backup;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.spring.boot.actuate.OperationAudit;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.actuate.Uploads;
import io.barrel.p2p.spring.boot.autoconfigure.P2pEndpointAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pProperties;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

/** Auto-configuration of {@link Backups}, and of their operations at the endpoint. */
@AutoConfiguration(after = P2pEndpointAutoConfiguration.class)
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
public final class P2pBackupAutoConfiguration {

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Backups p2pBackups(BarrelP2p node) {
        return node.backups();
    }

    @Bean
    @ConditionalOnBean(P2pEndpoint.class)
    Uploads p2pUploads() {
        return new Uploads();
    }

    @Bean
    @Order(69)
    @ConditionalOnBean(P2pEndpoint.class)
    BackupContributor p2pBackupContributor(BarrelP2p node, Backups backups, Uploads uploads, OperationAudit audit) {
        return new BackupContributor(node, backups, uploads, audit);
    }
}
