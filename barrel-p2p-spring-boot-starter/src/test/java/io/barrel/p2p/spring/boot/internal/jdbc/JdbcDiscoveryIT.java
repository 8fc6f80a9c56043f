package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Discovery on the database servers. */
class JdbcDiscoveryIT {

    @Nested
    class PostgreSql extends JdbcDiscoveryContract {

        @Override
        String newDatabase() {
            return TestDatabase.POSTGRESQL.newDatabase();
        }
    }

    @Nested
    @Tag("extended")
    class MariaDb extends JdbcDiscoveryContract {

        @Override
        String newDatabase() {
            return TestDatabase.MARIADB.newDatabase();
        }
    }

    @Nested
    @Tag("extended")
    class MySql extends JdbcDiscoveryContract {

        @Override
        String newDatabase() {
            return TestDatabase.MYSQL.newDatabase() + "&useAffectedRows=true";
        }
    }
}
