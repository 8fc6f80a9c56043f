package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcLeaseArbiter;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Makes the table {@code p2p_lease} the arbiter of leases, unless the application has another one. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(LeaseProperties.class)
@ConditionalOnClass(name = "org.springframework.jdbc.core.JdbcTemplate")
@ConditionalOnSwitch("barrel.p2p.jdbc.lease.enabled")
final class JdbcLeaseConfiguration {

    @Bean
    @ConditionalOnMissingBean(LeaseArbiter.class)
    JdbcLeaseArbiter p2pLeaseArbiter(Database database, LeaseProperties properties) {
        return new JdbcLeaseArbiter(database, properties.duration());
    }
}
