package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.protocol.replica.OnConflict;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.Dialect;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcSharedStore;
import io.barrel.p2p.spring.boot.internal.jdbc.Schema;
import io.barrel.p2p.spring.boot.internal.support.TrainingRun;
import io.barrel.p2p.spring.boot.jdbc.JdbcProperties;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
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
                requireSecondConnection(database);
            }
        };
    }

    /** The store keeps a connection, so a pool of one would leave none to the application. */
    private static void requireSecondConnection(Database database) {
        database.autoCommit(first -> {
            try {
                return database.autoCommit(second -> true);
            } catch (CannotGetJdbcConnectionException e) {
                throw new InvalidConfigurationException(
                        "jdbc.store.enabled",
                        true,
                        "holds one connection of the pool, and the pool has no second one: increase the pool size",
                        e);
            }
        });
    }
}
