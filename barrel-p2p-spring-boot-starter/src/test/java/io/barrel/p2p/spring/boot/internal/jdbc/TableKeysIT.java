package io.barrel.p2p.spring.boot.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Missing keys on the database servers. */
class TableKeysIT {

    /** Users belong to the server, which all tests share. */
    private final String user = "u" + Long.toHexString(System.nanoTime());

    private static void assertFindsOnlyTheLeaseTable(String url) {
        Database restricted = new Database(new DriverManagerDataSource(url), () -> null, "p2p_", () -> "shop");
        try {
            assertThat(TableKeysContract.check(restricted))
                    .map(Problem::subject)
                    .containsExactly("p2p_lease");
        } finally {
            restricted.keys().close();
        }
    }

    @Nested
    class PostgreSql extends TableKeysContract {

        @Override
        String newDatabase() {
            return TestDatabase.POSTGRESQL.newDatabase();
        }

        @Test
        void readOnlySessionThatMayNotReadTheCatalogChecksTheKeys() {
            jdbc.execute("create role " + user);
            jdbc.execute("grant select, insert on all tables in schema public to " + user);
            jdbc.execute("revoke select on pg_index, pg_constraint, pg_class from public");
            dropKey("p2p_lease");

            assertFindsOnlyTheLeaseTable(
                    pool.getJdbcUrl() + "&options=-c%20role=" + user + "%20-c%20default_transaction_read_only=on");
        }
    }

    @Nested
    @Tag("extended")
    class MariaDb extends TableKeysContract {

        @Override
        String newDatabase() {
            return TestDatabase.MARIADB.newDatabase();
        }
    }

    @Nested
    @Tag("extended")
    class MySql extends TableKeysContract {

        @Override
        String newDatabase() {
            return TestDatabase.MYSQL.newDatabase();
        }

        @Test
        void userWithPrivilegesOnSomeTablesChecksTheirKeys() {
            jdbc.execute("create user " + user);
            jdbc.execute("grant select, insert on p2p_lease to " + user);
            jdbc.execute("grant select, insert on p2p_node to " + user);
            dropKey("p2p_lease");

            assertFindsOnlyTheLeaseTable(pool.getJdbcUrl().replace("user=root", "user=" + user));
        }
    }
}
