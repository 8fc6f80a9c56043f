package io.barrel.p2p.spring.boot.shedlock;

import static io.barrel.p2p.spring.boot.shedlock.LockCluster.JOB;
import static io.barrel.p2p.spring.boot.shedlock.LockCluster.LONG;
import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pJdbcAutoConfiguration;
import io.barrel.p2p.spring.boot.jdbc.Login;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Which settings give locks and other work a lease. The instances share the database, and never reach each other. */
@Tag("long")
class DefaultLeasesTests {

    private static final String AVAILABILITY = "barrel.p2p.claim.during-partition=availability";

    private final String url = TestDatabase.H2.newDatabase();

    @TempDir
    private Path directory;

    private ApplicationContextRunner instance(String name, String database) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        P2pAutoConfiguration.class,
                        P2pCapabilitiesAutoConfiguration.class,
                        P2pJdbcAutoConfiguration.class,
                        P2pShedLockAutoConfiguration.class))
                .withBean(DataSource.class, () -> new DriverManagerDataSource(database))
                .withPropertyValues(
                        "barrel.p2p.node-name=" + name + "@test",
                        "barrel.p2p.data-dir=" + directory.resolve(name),
                        "barrel.p2p.bind-address=127.0.0.1",
                        "barrel.p2p.listen-port=0",
                        "barrel.p2p.claim.arrival-timeout=0s",
                        "barrel.p2p.jdbc.enabled=true",
                        "barrel.p2p.jdbc.discovery.enabled=false",
                        "barrel.p2p.jdbc.store.enabled=false");
    }

    private static Optional<SimpleLock> lock(ApplicationContext context) {
        return context.getBean(LockProvider.class).lock(LockCluster.configuration(JOB, LONG, Duration.ZERO));
    }

    @ParameterizedTest
    @CsvSource({
        "'', 1",
        AVAILABILITY + ", 2",
        AVAILABILITY + " barrel.p2p.shedlock.guarantee=exclusive, 1",
        "barrel.p2p.shedlock.guarantee=best-effort, 2",
        "barrel.p2p.jdbc.lease.enabled=false, 2"
    })
    void lockHasOneHolderUnlessTheSettingsChooseOtherwise(String settings, int holders) {
        String[] properties = settings.isEmpty() ? new String[0] : settings.split(" ", -1);
        instance("a", url)
                .withPropertyValues(properties)
                .run(a -> instance("b", url).withPropertyValues(properties).run(b -> {
                    List<SimpleLock> held = List.of(a, b).stream()
                            .flatMap(context -> lock(context).stream())
                            .toList();
                    held.forEach(SimpleLock::unlock);

                    assertThat(held).hasSize(holders);
                    lock(b).orElseThrow().unlock();
                }));
    }

    @ParameterizedTest
    @CsvSource({"barrel.p2p.enabled=true, 1", AVAILABILITY + ", 2"})
    void electionHasOneLeaderUnlessTheSettingsChooseOtherwise(String setting, int leaders) {
        instance("a", url)
                .withPropertyValues(setting)
                .run(a -> instance("b", url)
                        .withPropertyValues(setting, "barrel.p2p.lease.duration=1s")
                        .run(b -> {
                            BarrelP2p first = a.getBean(BarrelP2p.class);
                            BarrelP2p second = b.getBean(BarrelP2p.class);
                            first.leaders().campaign("rollup");
                            await().atMost(AWAIT_TIMEOUT)
                                    .until(() -> first.leaders().isLeader("rollup"));
                            second.leaders().campaign("rollup");
                            await().atMost(AWAIT_TIMEOUT)
                                    .until(() -> second.leaders().isLeader("rollup") || waits(second));

                            assertThat(List.of(first, second))
                                    .filteredOn(node -> node.leaders().isLeader("rollup"))
                                    .hasSize(leaders);
                        }));
    }

    private static boolean waits(BarrelP2p node) {
        return node.problems().current().stream()
                .anyMatch(problem -> problem.code().id().equals("lease_unavailable"));
    }

    @Test
    void userThatMayOnlyReadTheLeasesIsRefusedUnlessItChoosesAvailability() {
        instance("administrator", url).run(context -> assertThat(context).hasNotFailed());
        Login login = Login.create(url);
        login.grant("select", "p2p_lease");
        login.grant("select, insert, update, delete", "p2p_outbox");
        login.grant("select, insert, delete", "p2p_run");
        ApplicationContextRunner application = instance("a", login.url());

        application.run(context -> assertThat(context)
                .getFailure()
                .hasMessageContainingAll("cannot write the table p2p_lease", "Grant", AVAILABILITY));
        application
                .withPropertyValues(AVAILABILITY)
                .run(context -> lock(context).orElseThrow().unlock());
    }
}
