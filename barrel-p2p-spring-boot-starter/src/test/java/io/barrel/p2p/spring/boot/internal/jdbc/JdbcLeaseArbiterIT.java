package io.barrel.p2p.spring.boot.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.spring.boot.jdbc.TcpProxy;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Leases on the database servers. */
class JdbcLeaseArbiterIT {

    @Nested
    class PostgreSql extends JdbcLeaseArbiterContract {

        @Override
        String newDatabase() {
            return TestDatabase.POSTGRESQL.newDatabase();
        }
    }

    @Nested
    @Tag("extended")
    class MariaDb extends JdbcLeaseArbiterContract {

        @Override
        String newDatabase() {
            return TestDatabase.MARIADB.newDatabase();
        }
    }

    @Nested
    @Tag("extended")
    class MySql extends JdbcLeaseArbiterContract {

        @Override
        String newDatabase() {
            return TestDatabase.MYSQL.newDatabase() + "&useAffectedRows=true";
        }
    }

    @Test
    void callFailsWhileTheServerHangsAndTheNextOneReconnects() {
        LeaseRequest request = new LeaseRequest("job:invoices", Scope.NONE, "a", Duration.ofMinutes(10));
        try (TcpProxy network = TcpProxy.to(TestDatabase.POSTGRESQL.newDatabase())) {
            Database database = new Database(
                    new DriverManagerDataSource(network.url() + "&cancelSignalTimeout=1"),
                    () -> null,
                    "p2p_",
                    () -> "shop");
            new Schema(database).create("p2p_lease");
            try (JdbcLeaseArbiter arbiter = new JdbcLeaseArbiter(database, Duration.ofSeconds(3))) {
                assertThat(arbiter.acquire(request, 1)).isCompletedWithValue(OptionalLong.of(1));

                network.blackhole();
                assertThat(arbiter.renew(request)).isCompletedExceptionally();
                assertThat(arbiter.status().failure()).isNotNull();

                network.forward();
                assertThat(arbiter.renew(request)).isCompletedWithValue(true);
            }
        }
    }
}
