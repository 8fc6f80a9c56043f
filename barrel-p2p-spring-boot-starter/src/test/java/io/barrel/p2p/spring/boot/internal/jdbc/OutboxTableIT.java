package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The outbox on the database servers. */
class OutboxTableIT {

    @Nested
    class PostgreSql extends OutboxTableContract {

        @Override
        String newDatabase() {
            return TestDatabase.POSTGRESQL.newDatabase();
        }
    }

    @Nested
    @Tag("extended")
    class MariaDb extends OutboxTableContract {

        @Override
        String newDatabase() {
            return TestDatabase.MARIADB.newDatabase();
        }
    }

    @Nested
    @Tag("extended")
    class MySql extends OutboxTableContract {

        @Override
        String newDatabase() {
            return TestDatabase.MYSQL.newDatabase() + "&useAffectedRows=true&useServerPrepStmts=true";
        }
    }
}
