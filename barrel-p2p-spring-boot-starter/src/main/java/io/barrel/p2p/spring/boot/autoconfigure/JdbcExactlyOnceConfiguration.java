package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.client.schedule.SchedulesClient;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.RunAdmission;
import io.barrel.p2p.spring.boot.internal.jdbc.RunPruner;
import io.barrel.p2p.spring.boot.internal.jdbc.RunRecords;
import io.barrel.p2p.spring.boot.jdbc.JdbcProperties;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.util.ClassUtils;

/** The table {@code p2p_run}, for methods with {@code exactlyOnce}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnSwitch("barrel.p2p.jdbc.exactly-once.enabled")
@ImportRuntimeHints(JdbcExactlyOnceConfiguration.Hints.class)
final class JdbcExactlyOnceConfiguration {

    @Bean
    RunRecords p2pRunRecords(Database database, BarrelP2pConfig config, JdbcProperties properties) {
        Scope scope = PartConfigs.find(config.parts(), Scope.class).orElse(Scope.NONE);
        return new RunRecords(database, scope, properties.exactlyOnce().retention());
    }

    @Bean
    RunAdmission p2pRunAdmission(RunRecords records, BarrelP2p node, JdbcProperties properties) {
        return new RunAdmission(
                records, properties.exactlyOnce().maxConcurrentRuns(), ((SchedulesClient) node.schedules())::limitRuns);
    }

    @Bean
    ApplicationListener<ContextClosedEvent> p2pRunAdmissionStop(RunAdmission admission, ApplicationContext context) {
        return event -> {
            if (context.equals(event.getApplicationContext())) {
                admission.onStopping();
            }
        };
    }

    @Bean
    RunPruner p2pRunPruner(RunRecords records, BarrelP2p node, BarrelP2pConfig config, JdbcProperties properties) {
        if (properties.exactlyOnce().retention().compareTo(config.replica().tombstoneRetention()) < 0) {
            node.problems()
                    .raise(ProblemCode.GUARANTEE_WEAKENED.warning(
                            "exactlyOnce",
                            "barrel.p2p.jdbc.exactly-once.retention is shorter than"
                                    + " barrel.p2p.replica.tombstone-retention, so a node that was away for longer may"
                                    + " run an occurrence again.",
                            "Raise the first, or lower the second."));
        }
        return new RunPruner(records, node.problems());
    }

    /** Pools, routers, and the transaction managers and sessions of spring-orm are examined by reflection. */
    static final class Hints implements RuntimeHintsRegistrar {

        private static final String SESSION = "org.hibernate.internal.SessionImpl";

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
            List<String> types = new ArrayList<>(RunAdmission.POOLS.keySet());
            types.addAll(RunAdmission.UNPOOLED);
            types.add("org.springframework.orm.jpa.JpaTransactionManager");
            types.add("org.springframework.orm.jpa.hibernate.HibernateTransactionManager");
            types.add("org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource");
            types.add(SESSION);
            types.add("org.hibernate.internal.SessionFactoryImpl");
            types.add("org.hibernate.context.spi.CurrentTenantIdentifierResolver");
            for (String type : types) {
                hints.reflection()
                        .registerTypeIfPresent(
                                classLoader,
                                type,
                                MemberCategory.INVOKE_PUBLIC_METHODS,
                                MemberCategory.INVOKE_DECLARED_METHODS);
            }
            hints.reflection()
                    .registerTypeIfPresent(
                            classLoader,
                            "org.springframework.orm.jpa.EntityManagerHolder",
                            MemberCategory.ACCESS_DECLARED_FIELDS);
            if (ClassUtils.isPresent(SESSION, classLoader)) {
                hints.proxies()
                        .registerJdkProxy(
                                ClassUtils.getAllInterfacesForClass(ClassUtils.resolveClassName(SESSION, classLoader)));
            }
        }
    }
}
