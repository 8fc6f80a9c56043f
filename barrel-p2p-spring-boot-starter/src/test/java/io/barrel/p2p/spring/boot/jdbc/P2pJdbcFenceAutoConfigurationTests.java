package io.barrel.p2p.spring.boot.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.claim.StaleFenceException;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.Answers;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

@Tag("long")
@Tag("extended")
class P2pJdbcFenceAutoConfigurationTests {

    private final MockNode mock = new MockNode();
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(P2pAutoConfiguration.class, P2pJdbcFenceAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node);

    private ApplicationContextRunner with(String address) {
        return with(new DriverManagerDataSource(address));
    }

    private ApplicationContextRunner with(DataSource dataSource) {
        return runner.withBean(DataSource.class, () -> dataSource)
                .withBean(PlatformTransactionManager.class, () -> new JdbcTransactionManager(dataSource));
    }

    private static String memory() {
        return TestDatabase.H2.newDatabase();
    }

    private static List<String> tables(DataSource dataSource) {
        return new JdbcTemplate(dataSource)
                .queryForList(
                        "select lower(table_name) from information_schema.tables where table_schema = 'PUBLIC'",
                        String.class);
    }

    @Test
    void tableIsCreatedOnlyIfTheFenceIsUsed() {
        with(memory()).run(context -> {
            DataSource dataSource = context.getBean(DataSource.class);
            assertThat(tables(dataSource)).isEmpty();

            assertThat(context).hasSingleBean(JdbcFence.class);
            context.getBean(JdbcFence.class);

            assertThat(tables(dataSource)).containsExactly("p2p_fence");
        });
    }

    @ParameterizedTest
    @CsvSource({"mem, embedded, true", "mem, never, false", "file, embedded, false", "file, always, true"})
    void tableIsCreatedWhereThePropertySaysSo(String kind, String when, boolean created, @TempDir Path directory) {
        String address = kind.equals("mem") ? memory() : "jdbc:h2:file:" + directory.resolve("database");
        with(address)
                .withPropertyValues(
                        "barrel.p2p.jdbc-fence.initialize-schema=" + when, "barrel.p2p.jdbc-fence.table=my_fence")
                .run(context -> {
                    context.getBean(JdbcFence.class);
                    assertThat(tables(context.getBean(DataSource.class)))
                            .isEqualTo(created ? List.of("my_fence") : List.of());
                });
    }

    @ParameterizedTest
    @CsvSource({"initialize-schema=always, shop_fence", "table=p2p_fence, p2p_fence"})
    void tableHasThePrefixUnlessItIsNamed(String property, String table) {
        with(memory())
                .withPropertyValues("barrel.p2p.jdbc.table-prefix=shop_", "barrel.p2p.jdbc-fence." + property)
                .run(context -> {
                    context.getBean(JdbcFence.class);
                    assertThat(tables(context.getBean(DataSource.class))).containsExactly(table);
                });
    }

    /** Its driver gives no SQL state. */
    @Test
    void tableIsCreatedInSqlite(@TempDir Path directory) {
        ApplicationContextRunner always = with("jdbc:sqlite:" + directory.resolve("database"))
                .withPropertyValues("barrel.p2p.jdbc-fence.initialize-schema=always");

        always.run(context -> context.getBean(JdbcFence.class).run(JdbcFenceContract.LATER, "rollup", () -> {}));

        always.run(context -> assertThatExceptionOfType(StaleFenceException.class)
                .isThrownBy(() -> context.getBean(JdbcFence.class).run(JdbcFenceContract.FORMER, "rollup", () -> {})));
    }

    @Test
    void tableIsCreatedIfItsAbsenceIsReportedAsSqlServerDoes() throws SQLException {
        Statement statement = mock();
        given(statement.getUpdateCount()).willReturn(-1);
        given(statement.executeQuery(anyString()))
                .willThrow(new SQLException("Invalid object name 'p2p_fence'.", "S0002", 208));
        Connection connection = mock(Answers.RETURNS_DEEP_STUBS);
        given(connection.createStatement()).willReturn(statement);
        given(connection.getMetaData().getDatabaseProductName()).willReturn("Microsoft SQL Server");

        with(new SingleConnectionDataSource(connection, true))
                .withPropertyValues("barrel.p2p.jdbc-fence.initialize-schema=always")
                .run(context -> context.getBean(JdbcFence.class));

        verify(statement).execute(startsWith("create table p2p_fence"));
    }

    @Test
    void tableThatCannotBeCreatedIsAFailure() {
        with(memory())
                .withPropertyValues("barrel.p2p.jdbc-fence.table=absent.p2p_fence")
                .run(context -> assertThatException()
                        .isThrownBy(() -> context.getBean(JdbcFence.class))
                        .withMessageContaining("create table absent.p2p_fence"));
    }

    @Test
    void fenceOfTheApplicationTakesPrecedence() {
        DataSource other = new DriverManagerDataSource(memory());
        JdbcFence own = new JdbcFence(other, new JdbcTransactionManager(other));
        with(memory())
                .withBean(JdbcFence.class, () -> own)
                .run(context -> assertThat(context.getBean(JdbcFence.class)).isSameAs(own));
    }

    @Test
    void thereIsNoneWithoutADatabaseOrANode() {
        runner.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(JdbcFence.class));
        runner.withClassLoader(new FilteredClassLoader("org.springframework.jdbc", "org.springframework.boot.sql"))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(JdbcFence.class));
        with(memory())
                .withPropertyValues("barrel.p2p.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(JdbcFence.class));
        DataSource second = new DriverManagerDataSource(memory());
        with(memory())
                .withBean("second", DataSource.class, () -> second)
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(JdbcFence.class));
    }
}
