package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.jdbc.P2pDataSource;
import io.barrel.p2p.spring.boot.jdbc.P2pTransactionManager;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** What the switch needs, and what the start says if that is missing. */
@Tag("long")
@Tag("extended")
class P2pJdbcAutoConfigurationTests {

    private final DataSource memory = new DriverManagerDataSource(TestDatabase.H2.newDatabase());

    @TempDir
    private Path directory;

    private ApplicationContextRunner off() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        P2pAutoConfiguration.class,
                        P2pCapabilitiesAutoConfiguration.class,
                        P2pJdbcAutoConfiguration.class))
                .withPropertyValues(
                        "barrel.p2p.bind-address=127.0.0.1", "barrel.p2p.data-dir=" + directory.resolve("node"));
    }

    private ApplicationContextRunner on() {
        return off().withPropertyValues("barrel.p2p.jdbc.enabled=true");
    }

    private ApplicationContextRunner on(DataSource dataSource) {
        return on().withBean(DataSource.class, () -> dataSource);
    }

    private DataSource file() {
        return new DriverManagerDataSource("jdbc:h2:file:" + directory.resolve("database"));
    }

    private static List<String> tables(DataSource dataSource) {
        return new JdbcTemplate(dataSource)
                .queryForList(
                        "select lower(table_name) from information_schema.tables where table_schema = 'PUBLIC'",
                        String.class);
    }

    private static Stream<Throwable> causes(@Nullable Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
    }

    private static void assertRefused(ApplicationContextRunner runner, String... words) {
        runner.run(context -> assertThat(causes(context.getStartupFailure()))
                .filteredOn(InvalidConfigurationException.class::isInstance)
                .singleElement()
                .satisfies(refusal -> assertThat(refusal)
                        .hasMessageStartingWith("jdbc.enabled=true")
                        .hasMessageContainingAll(words)));
    }

    @Test
    void databaseDoesNotNeedTheAutoConfigurationOfTheCapabilities() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(P2pAutoConfiguration.class, P2pJdbcAutoConfiguration.class))
                .withPropertyValues(
                        "barrel.p2p.bind-address=127.0.0.1",
                        "barrel.p2p.data-dir=" + directory.resolve("node"),
                        "barrel.p2p.jdbc.enabled=true")
                .withBean(DataSource.class, () -> memory)
                .run(context -> assertThat(context).hasBean("p2pLeaseArbiter"));
    }

    @Test
    void nothingHappensWithoutTheSwitchOrWithoutANode() {
        DataSource untouched = mock();

        for (ApplicationContextRunner runner : List.of(off(), on().withPropertyValues("barrel.p2p.enabled=false"))) {
            runner.withBean(DataSource.class, () -> untouched)
                    .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Database.class));
        }

        verifyNoInteractions(untouched);
    }

    @Test
    void embeddedDatabaseGetsTheTablesOfThePartsThatAreOn() {
        on(memory).withPropertyValues("barrel.p2p.jdbc.lease.enabled=false").run(context -> {
            assertThat(context).hasNotFailed();
            assertThat(tables(memory)).containsExactlyInAnyOrder("p2p_node", "p2p_entry", "p2p_outbox", "p2p_run");
        });
    }

    @Test
    void otherDatabaseGetsTablesOnlyOnRequest() {
        assertRefused(on(file()), "needs the table p2p_node", "schema-h2.sql", "initialize-schema=always");
        assertThat(tables(file())).isEmpty();

        on(file())
                .withPropertyValues("barrel.p2p.jdbc.initialize-schema=always")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(tables(file())).hasSize(5);
    }

    @ParameterizedTest(name = "lazy initialization: {0}")
    @ValueSource(booleans = {true, false})
    void missingTableStopsTheStart(boolean lazy) {
        assertRefused(
                on(memory)
                        .withPropertyValues("barrel.p2p.jdbc.initialize-schema=never")
                        .withInitializer(context -> {
                            if (lazy) {
                                context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
                            }
                        }),
                "needs the table p2p_node");
    }

    @Test
    void switchNeedsADataSource() {
        assertRefused(on(), "needs a DataSource", "spring.datasource.url");
    }

    @Test
    void ofSeveralDataSourcesThePrimaryOneIsUsed() {
        DataSource untouched = mock();
        ApplicationContextRunner runner = on().withBean("other", DataSource.class, () -> untouched);

        assertRefused(runner.withBean("orders", DataSource.class, () -> memory), "several", "@Primary");
        runner.withBean("orders", DataSource.class, () -> memory, bean -> bean.setPrimary(true))
                .run(context -> assertThat(tables(memory)).contains("p2p_entry"));

        verifyNoInteractions(untouched);
    }

    static class Qualified {

        @Bean(defaultCandidate = false)
        @P2pDataSource
        DataSource cluster() {
            return new DriverManagerDataSource(TestDatabase.H2.newDatabase());
        }

        @Bean(defaultCandidate = false)
        @P2pTransactionManager
        JdbcTransactionManager clusterTransactions(@P2pDataSource DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }
    }

    @Test
    void qualifiersOverrideThePrimaryBeans() {
        ApplicationContextRunner runner = on().withBean(DataSource.class, () -> memory, bean -> bean.setPrimary(true))
                .withBean(
                        JdbcTransactionManager.class,
                        () -> new JdbcTransactionManager(memory),
                        bean -> bean.setPrimary(true));

        runner.withUserConfiguration(Qualified.class).run(context -> {
            assertThat(tables(context.getBean("cluster", DataSource.class))).hasSize(5);
            assertThat(tables(memory)).isEmpty();
            assertThat(context.getBean(Database.class).transactionManager())
                    .isSameAs(context.getBean("clusterTransactions"));
        });
        runner.run(context ->
                assertThat(context.getBean(Database.class).transactionManager()).isNull());
    }

    @ParameterizedTest
    @ValueSource(strings = {"my-app_", "1_", "a.b.c_"})
    void prefixMustBeAName(String prefix) {
        on(memory)
                .withPropertyValues("barrel.p2p.jdbc.table-prefix=" + prefix)
                .run(context ->
                        assertThat(context).getFailure().rootCause().hasMessageStartingWith("jdbc.table-prefix"));
    }

    @Test
    void unsupportedProductIsNamed() {
        assertRefused(
                on(new DriverManagerDataSource("jdbc:sqlite:" + directory.resolve("database"))),
                "PostgreSQL",
                "SQLite");
    }

    @Test
    void databaseThatCannotBeOpenedStopsTheStart() {
        on(new DriverManagerDataSource("jdbc:h2:mem:absent;IFEXISTS=TRUE"))
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(CannotGetJdbcConnectionException.class)
                        .hasMessageContaining("barrel.p2p.jdbc.enabled"));
    }

    /** Starts with the switch and a data directory. */
    @EnableAutoConfiguration
    public static final class Program implements Consumer<Path> {

        @Override
        public void accept(Path directory) {
            new SpringApplicationBuilder(Program.class)
                    .web(WebApplicationType.NONE)
                    .registerShutdownHook(false)
                    .run(
                            "--barrel.p2p.jdbc.enabled=true",
                            "--barrel.p2p.bind-address=127.0.0.1",
                            "--barrel.p2p.data-dir=" + directory)
                    .close();
        }
    }

    /** With a class loader of its own, because one that only filters does not hide the types in signatures. */
    @Test
    @SuppressWarnings("unchecked")
    void switchNeedsSpringJdbc() throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.matches(".*(spring-jdbc|spring-tx|spring-boot-sql)-[^/\\\\]*jar")) {
                jars.add(Path.of(entry).toUri().toURL());
            }
        }
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            Consumer<Path> program = (Consumer<Path>)
                    loader.loadClass(Program.class.getName()).getConstructor().newInstance();

            assertThat(catchThrowable(() -> program.accept(directory)))
                    .rootCause()
                    .hasMessageContainingAll("jdbc.enabled=true needs spring-jdbc", "spring-boot-starter-jdbc");
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }
    }
}
