package io.barrel.p2p.spring.boot.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.RunAdmission;
import io.barrel.p2p.spring.boot.internal.jdbc.RunRecords;
import io.barrel.p2p.spring.boot.internal.jdbc.Schema;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs with exactlyOnce that select a tenant, under a stand-in for the transaction manager of spring-orm. */
class JpaTenantTests {

    private static final Occurrence DUE = new Occurrence("t", "n", Instant.EPOCH, 1, 0, ByteString.EMPTY);

    private String selected = "home";

    private final DataSource router = router();
    private final JdbcTemplate jdbc = new JdbcTemplate(router);
    private final Manager manager = new Manager();
    private final Database database = new Database(router, () -> null, "p2p_", () -> "shop");
    private final RunRecords records = new RunRecords(database, Scope.NONE, Duration.ofDays(1));
    private final RunAdmission admission = new RunAdmission(records, null, limit -> {});

    JpaTenantTests() {
        new Schema(database).create("p2p_run");
        jdbc.execute("create table effect (name varchar(20))");
    }

    @AfterEach
    void close() {
        admission.close();
    }

    @Test
    void entityOfAnotherTenantFailsTheRunEvenIfTheMethodCatchesThat() throws Exception {
        assertRefused(() -> {
            persist("before");
            assertThatRuntimeException().isThrownBy(() -> with("acme", () -> persist("of acme")));
        });
    }

    @Test
    void statementOfAnotherTenantFailsTheRun() throws Exception {
        assertRefused(() -> with("acme", () -> jdbc.update("insert into effect values ('of acme')")));
    }

    @Test
    void unreachableTargetMattersOnlyToARunThatSelectsIt() throws Exception {
        assertThatRuntimeException()
                .isThrownBy(() -> run(() -> with("down", () -> persist("of down"))))
                .withMessageContaining("Cannot tell");
        run(() -> persist("at home"));

        assertThat(effects()).containsExactly("at home");
        assertThat(records.misrouted()).isEmpty();
    }

    private void assertRefused(Runnable method) throws Exception {
        assertThatRuntimeException().isThrownBy(() -> run(method)).withMessageContaining("has selected another");
        assertThat(effects()).isEmpty();
        assertThat(records.misrouted()).hasSize(1);

        run(() -> persist("retry"));
        assertThat(effects()).containsExactly("retry");
    }

    private void run(Runnable method) throws Exception {
        RunTransaction transaction = new RunTransaction(manager, TransactionDefinition.withDefaults());
        new ExactlyOnceJob(due -> method.run(), records, admission, transaction).run(DUE);
    }

    private void with(String tenant, Runnable work) {
        selected = tenant;
        try {
            work.run();
        } finally {
            selected = "home";
        }
    }

    private void persist(String name) {
        Holder holder = (Holder) Objects.requireNonNull(TransactionSynchronizationManager.getResource(manager));
        holder.entityManager.persist(name);
    }

    private List<String> effects() {
        return jdbc.query("select name from effect", (row, index) -> row.getString(1));
    }

    private DataSource router() {
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return selected;
            }
        };
        routing.setTargetDataSources(Map.of(
                "home", new DriverManagerDataSource(TestDatabase.H2.newDatabase()),
                "acme", new DriverManagerDataSource(TestDatabase.H2.newDatabase()),
                "down", new DriverManagerDataSource(TestDatabase.H2.newDatabase() + ";IFEXISTS=TRUE")));
        routing.afterPropertiesSet();
        return routing;
    }

    public interface Entities {

        void persist(String name);
    }

    static final class Holder {

        private Entities entityManager;

        Holder(Entities entityManager) {
            this.entityManager = entityManager;
        }
    }

    /** Writes its entities at the commit, as JPA does. It is its own factory. */
    final class Manager implements PlatformTransactionManager {

        private final JdbcTransactionManager delegate = new JdbcTransactionManager(router);
        private final List<String> pending = new ArrayList<>();

        public Object getEntityManagerFactory() {
            return this;
        }

        @Override
        public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
            pending.clear();
            TransactionSynchronizationManager.bindResource(this, new Holder(pending::add));
            return delegate.getTransaction(definition);
        }

        @Override
        public void commit(TransactionStatus status) {
            pending.forEach(name -> jdbc.update("insert into effect values (?)", name));
            TransactionSynchronizationManager.unbindResource(this);
            delegate.commit(status);
        }

        @Override
        public void rollback(TransactionStatus status) {
            TransactionSynchronizationManager.unbindResource(this);
            delegate.rollback(status);
        }
    }
}
