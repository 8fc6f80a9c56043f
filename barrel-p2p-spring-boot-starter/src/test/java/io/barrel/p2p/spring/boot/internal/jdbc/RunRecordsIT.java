package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The table p2p_run on the database servers. */
class RunRecordsIT {

    @Nested
    class PostgreSql extends RunRecordsContract {

        @Override
        String newDatabase() {
            return TestDatabase.POSTGRESQL.newDatabase();
        }
    }

    @Nested
    @Tag("extended")
    class MariaDb extends RunRecordsContract {

        @Override
        String newDatabase() {
            return TestDatabase.MARIADB.newDatabase();
        }
    }

    @Nested
    @Tag("extended")
    class MySql extends RunRecordsContract {

        @Override
        String newDatabase() {
            return TestDatabase.MYSQL.newDatabase() + "&useAffectedRows=true";
        }
    }
}
