package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Turns events of the node into audit events. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBean(OperationAudit.class)
public final class AuditConfiguration {

    @Bean
    RevocationAudit p2pRevocationAudit(OperationAudit audit) {
        return new RevocationAudit(audit);
    }

    @Bean
    AuthenticationAudit p2pAuthenticationAudit(OperationAudit audit) {
        return new AuthenticationAudit(audit);
    }
}
