package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.internal.protocol.replica.OnConflict;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.Dialect;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcSharedStore;
import io.barrel.p2p.spring.boot.internal.jdbc.PoolCheck;
import io.barrel.p2p.spring.boot.internal.jdbc.Schema;
import io.barrel.p2p.spring.boot.internal.support.TrainingRun;
import io.barrel.p2p.spring.boot.jdbc.JdbcProperties;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;

/** Keeps maps, reminders and jobs in the application's database. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.jdbc.core.JdbcTemplate")
@ConditionalOnSwitch("barrel.p2p.jdbc.store.enabled")
final class JdbcStoreConfiguration {

    @Bean
    SharedStoreConfig p2pSharedStore(Database database, JdbcProperties properties) {
        return new SharedStoreConfig(
                () -> new JdbcSharedStore(database),
                properties.store().reconcilePeriod(),
                SingletonSupplier.of(() -> policy(database, properties))::obtain,
                new SharedStoreView());
    }

    /** H2 writes its file up to half a second after a commit. */
    private static SharedStoreConfig.Policy policy(Database database, JdbcProperties properties) {
        OnConflict chosen = properties.store().onConflict();
        boolean h2 = database.dialect() == Dialect.H2;
        boolean merges = chosen == null && (properties.moved() || (h2 && Schema.isEmbedded(database.dataSource())));
        return new SharedStoreConfig.Policy(merges ? OnConflict.MERGE : chosen, !h2);
    }

    @Bean
    PropertiesCustomizer p2pSharedStoreProperties(SharedStoreConfig store) {
        return builder -> builder.with(store);
    }

    @Bean
    SmartInitializingSingleton p2pPoolSizeCheck(Database database) {
        return () -> {
            if (!TrainingRun.isActive()) {
                // Says why, if the database is down or not supported.
                database.dialect();
                PoolCheck.requireSecondConnection(database);
            }
        };
    }
}
