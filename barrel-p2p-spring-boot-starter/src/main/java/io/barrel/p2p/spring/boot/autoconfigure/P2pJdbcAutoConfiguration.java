package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.spring.boot.actuate.DatabaseContributorConfiguration;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.Dialect;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcDiscovery;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcLeaseArbiter;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.jdbc.JdbcProperties;
import io.barrel.p2p.spring.boot.jdbc.P2pDataSource;
import io.barrel.p2p.spring.boot.jdbc.P2pTransactionManager;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.util.ClassUtils;

/** Auto-configures what the cluster keeps in the application's database, with {@code barrel.p2p.jdbc.enabled=true}. */
@AutoConfiguration(after = {P2pAutoConfiguration.class, P2pCapabilitiesAutoConfiguration.class})
@ConditionalOnSwitch(value = "barrel.p2p.jdbc.enabled", byDefault = false)
@ConditionalOnBean(P2pProperties.class)
@EnableConfigurationProperties(JdbcProperties.class)
@Import({
    JdbcDiscoveryConfiguration.class,
    JdbcStoreConfiguration.class,
    DatabaseContributorConfiguration.class,
    DatabaseChecks.class,
    JdbcOutboxConfiguration.class,
    JdbcExactlyOnceConfiguration.class,
    JdbcLeaseConfiguration.class
})
@ImportRuntimeHints(P2pJdbcAutoConfiguration.Hints.class)
public final class P2pJdbcAutoConfiguration {

    private static final String MOVED = "barrel.p2p.jdbc.moved is set. This node writes to the cluster's tables, which"
            + " breaks a replication into them. Before such a node starts, make the old database read-only, let this"
            + " one catch up, and end the replication; or leave those tables out of it. Unset it after the move";

    /** Has no condition, so that the start fails if there is no database. Its signature must not need spring-tx. */
    @Bean
    Database p2pDatabase(
            @P2pDataSource ObjectProvider<DataSource> qualified,
            ObjectProvider<DataSource> dataSources,
            @P2pTransactionManager ObjectProvider<Object> transactionManager,
            JdbcProperties properties,
            ObjectProvider<BarrelP2pConfig> config) {
        if (!ClassUtils.isPresent(
                "org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader())) {
            throw lacking("needs spring-jdbc: add spring-boot-starter-jdbc");
        }
        DataSource dataSource = qualified.getIfAvailable();
        dataSource = dataSource != null ? dataSource : dataSources.getIfUnique();
        if (dataSource == null) {
            throw lacking(
                    dataSources.stream().findAny().isEmpty()
                            ? "needs a DataSource: add spring-boot-starter-jdbc and a driver, and set spring.datasource.url"
                            : "needs to know which of several DataSource beans to use: mark it @P2pDataSource or @Primary");
        }
        if (properties.moved()) {
            LoggerFactory.getLogger(JdbcProperties.class).warn(MOVED);
        }
        return new Database(
                dataSource,
                transactionManager::getIfAvailable,
                properties.tablePrefix(),
                () -> config.getObject().clusterName());
    }

    private static InvalidConfigurationException lacking(String problem) {
        return new InvalidConfigurationException("jdbc.enabled", true, problem);
    }

    /** With lazy initialization, Flyway and Liquibase run only when a bean depends on them. */
    @Bean
    @DependsOnDatabaseInitialization
    JdbcSchemaInitializer p2pSchemaInitializer(
            Database database,
            JdbcProperties properties,
            ObjectProvider<BarrelP2pConfig> config,
            ObjectProvider<LeaseArbiter> arbiter) {
        return new JdbcSchemaInitializer(
                database, properties, config::getObject, arbiter.getIfAvailable() instanceof JdbcLeaseArbiter);
    }

    /** Customizers do not reach a configuration that the application builds itself. */
    @Bean
    SmartInitializingSingleton p2pJdbcConfigCheck(
            BarrelP2pConfig config,
            JdbcProperties properties,
            ObjectProvider<SharedStoreConfig> store,
            ObjectProvider<JdbcDiscovery> discovery) {
        return () -> {
            boolean hasDiscovery =
                    !properties.discovery().enabled() || discovery.stream().allMatch(config.discovery()::contains);
            if (!hasDiscovery || !store.stream().allMatch(config.parts()::contains)) {
                throw new InvalidConfigurationException(
                        "jdbc.enabled",
                        true,
                        "does not reach the BarrelP2pConfig bean of the application: use a BarrelP2pCustomizer instead");
            }
        };
    }

    static final class Hints implements RuntimeHintsRegistrar {

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
            hints.resources().registerPattern(Dialect.SCRIPTS + "schema-*.sql");
            hints.reflection()
                    .registerTypeIfPresent(
                            classLoader, "org.postgresql.core.BaseConnection", MemberCategory.INVOKE_PUBLIC_METHODS);
        }
    }
}
