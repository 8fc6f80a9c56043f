package io.barrel.p2p.spring.boot.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.spring.boot.jdbc.TcpProxy;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The contract on the servers. */
class DatabaseIT {

    abstract static class ServerContract extends DatabaseContract {

        ServerContract(TestDatabase product, String setTimeZone) {
            super(product, setTimeZone);
        }

        @Test
        void statementFailsWhileTheServerHangsAndTheNextOneHasANewConnection() {
            AutoCommitConnection.Work<Integer> one =
                    jdbc -> jdbc.queryForList("select 1").size();
            try (TcpProxy proxy = TcpProxy.to(url);
                    AutoCommitConnection connection = new AutoCommitConnection(
                            new Database(
                                    new DriverManagerDataSource(proxy.url() + "&cancelSignalTimeout=1"),
                                    () -> null,
                                    "p2p_",
                                    () -> "shop"),
                            1_500)) {
                connection.call(one);

                proxy.blackhole();
                assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> connection.call(one));

                proxy.forward();
                assertThat(connection.call(one)).isOne();
            }
        }

        @Test
        void lockedTableIsNamedWithItsLock() throws SQLException {
            String impatient = product == TestDatabase.POSTGRESQL
                    ? "&options=-c%20lock_timeout=100"
                    : "&sessionVariables=lock_wait_timeout=1";
            Schema schema = new Schema(database(new DriverManagerDataSource(url + impatient)));

            whileNodeTableIsLocked(() -> assertStartAdvises(schema, "p2p_node", "holds a lock"));
        }

        /** Without a limit in the server, it is the query timeout that ends the wait for a lock. */
        @Test
        void queryTimeoutAtALockedTableIsNamedWithTheLock() throws SQLException {
            JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
            jdbc.setQueryTimeout(1);

            whileNodeTableIsLocked(() -> assertThatExceptionOfType(DataAccessException.class)
                    .isThrownBy(() -> Schema.create("p2p_node", "select 1 from absent", work -> work.run(jdbc)))
                    .withMessageContainingAll("Cannot read the table p2p_node", "holds a lock"));
        }

        private void whileNodeTableIsLocked(Runnable check) throws SQLException {
            DataSource dataSource = new DriverManagerDataSource(url);
            new Schema(database(dataSource)).create("p2p_node");
            try (Connection other = dataSource.getConnection();
                    Statement statement = other.createStatement()) {
                other.setAutoCommit(false);
                statement.execute("lock table p2p_node" + (product == TestDatabase.POSTGRESQL ? "" : " write"));
                check.run();
            }
        }
    }

    @Nested
    class PostgreSql extends ServerContract {

        PostgreSql() {
            super(TestDatabase.POSTGRESQL, "set time zone interval '%s' hour to minute");
        }
    }

    @Nested
    @Tag("extended")
    class MariaDb extends ServerContract {

        MariaDb() {
            super(TestDatabase.MARIADB, "set time_zone = '%s'");
        }
    }

    @Nested
    @Tag("extended")
    class MySql extends ServerContract {

        MySql() {
            super(TestDatabase.MYSQL, "set time_zone = '%s'");
        }
    }
}
