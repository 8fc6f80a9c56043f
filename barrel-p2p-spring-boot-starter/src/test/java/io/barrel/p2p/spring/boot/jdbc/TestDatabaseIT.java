package io.barrel.p2p.spring.boot.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The tests run on the databases that they name, and their faults are real. */
@Tag("extended")
class TestDatabaseIT {

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, PostgreSQL.*", "MARIADB, .*MariaDB.*", "MYSQL, (?!.*MariaDB)\\d.*"})
    void serverIsTheProductOfItsName(TestDatabase database, String version) {
        assertThat(version(database.newDatabase())).matches(version);
    }

    @Test
    void proxyRefusesHangsAndRecovers() {
        try (TcpProxy proxy = TcpProxy.to(TestDatabase.MARIADB.newDatabase())) {
            proxy.refuse();
            assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> version(proxy.url()));

            proxy.blackhole();
            assertThatExceptionOfType(DataAccessException.class)
                    .isThrownBy(() -> version(proxy.url() + "&connectTimeout=100"))
                    .withStackTraceContaining("timed out");

            proxy.forward();
            assertThat(version(proxy.url())).contains("MariaDB");
        }
    }

    private static String version(String url) {
        return String.valueOf(
                new JdbcTemplate(new DriverManagerDataSource(url)).queryForObject("select version()", String.class));
    }
}
