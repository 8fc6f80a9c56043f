package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Applications that ask for {@link Guarantee#EXCLUSIVE}. */
@Tag("long")
@Tag("extended")
class PayoutsTests {

    private final String url = TestDatabase.H2.newDatabase();

    @TempDir
    Path directory;

    private NodeApplication run(List<Class<?>> beans, String... properties) {
        String[] all = Stream.concat(Stream.of("barrel.p2p.claim.arrival-timeout=0s"), Stream.of(properties))
                .toArray(String[]::new);
        return NodeApplication.start(WebApplicationType.NONE, beans, directory, all);
    }

    private List<String> leases(String condition) {
        return new JdbcTemplate(new DriverManagerDataSource(url))
                .queryForList("select lease_name from p2p_lease where " + condition, String.class);
    }

    @Test
    void annotationsAndLocksTakeLeasesInTheDatabaseAndAStopReleasesThem() {
        try (NodeApplication app = run(
                List.of(AnyLeader.class, Payouts.class, Invoices.class, WithDatabase.class),
                "app.url=" + url,
                "barrel.p2p.jdbc.enabled=true",
                "barrel.p2p.shedlock.guarantee=exclusive")) {
            List<String> held = new ArrayList<>();
            await().atMost(LONG_AWAIT_TIMEOUT).untilTrue(app.context.getBean(Invoices.class).ran);
            SimpleLock lock = app.context
                    .getBean(LockProvider.class)
                    .lock(new LockConfiguration(Instant.now(), "mail", Duration.ofMinutes(1), Duration.ZERO))
                    .orElseThrow();

            app.context.getBean(Payouts.class).pay(List.of(() -> held.addAll(leases("expires_at > 0"))));

            assertThat(held).containsExactlyInAnyOrder("election:payouts", "job:invoices", "lock:mail");
            lock.unlock();
        }
        assertThat(leases("expires_at = 0")).hasSize(3);
    }

    @Test
    void arbiterBeanNeedsNoDatabase() {
        try (NodeApplication app = run(List.of(Payouts.class, OwnArbiter.class), "barrel.p2p.lease.duration=1m")) {
            AtomicBoolean paid = new AtomicBoolean();

            app.context.getBean(Payouts.class).pay(List.of(() -> paid.set(true)));

            assertThat(paid).isTrue();
            assertThat(app.context.getBean(OwnArbiter.class).requests)
                    .extracting(LeaseRequest::name, LeaseRequest::duration)
                    .containsOnly(tuple("election:payouts", Duration.ofMinutes(1)));
        }
    }

    @Test
    void arbiterBeanReplacesTheTable() {
        try (NodeApplication app =
                run(List.of(OwnArbiter.class, WithDatabase.class), "app.url=" + url, "barrel.p2p.jdbc.enabled=true")) {
            assertThat(app.context.getBean(LeaseArbiter.class)).isInstanceOf(OwnArbiter.class);
            assertThatExceptionOfType(BadSqlGrammarException.class).isThrownBy(() -> leases("true"));
        }
    }

    @Test
    void startFailsWithoutAnArbiter() {
        assertThatRuntimeException()
                .isThrownBy(() -> run(List.of(Payouts.class)))
                .withStackTraceContaining("pay")
                .withStackTraceContaining("guarantee=EXCLUSIVE needs an arbiter");
        assertThatRuntimeException()
                .isThrownBy(() -> run(List.of(Invoices.class)))
                .withStackTraceContaining("cannot be scheduled: guarantee=EXCLUSIVE needs an arbiter");
        assertThatRuntimeException()
                .isThrownBy(() -> run(List.of(), "barrel.p2p.shedlock.guarantee=exclusive"))
                .withStackTraceContaining("shedlock.guarantee=EXCLUSIVE needs an arbiter");
    }

    @Test
    void startFailsIfTheCandidacyOfTheElectionIsNotExclusive() {
        assertThatRuntimeException()
                .isThrownBy(() -> run(List.of(Payouts.class, OwnArbiter.class, BestEffortCandidacy.class)))
                .withStackTraceContaining("needs the same guarantee");
    }

    static class WithDatabase {

        @Bean
        DataSource dataSource(@Value("${app.url}") String url) {
            return new DriverManagerDataSource(url);
        }
    }

    static class AnyLeader {

        @LeaderOnly("payouts")
        public Optional<String> report() {
            return Optional.of("led");
        }
    }

    static class Invoices {

        final AtomicBoolean ran = new AtomicBoolean();

        @P2pScheduled(name = "invoices", fixedRate = "1s", guarantee = Guarantee.EXCLUSIVE)
        void write() {
            ran.set(true);
        }
    }

    static class BestEffortCandidacy {

        @Bean
        Candidacy candidacy(LeaderElection leaders) {
            return leaders.campaign("payouts");
        }
    }

    /** Grants everything, which is right for one node. */
    static class OwnArbiter implements LeaseArbiter {

        final List<LeaseRequest> requests = new CopyOnWriteArrayList<>();

        @Override
        public CompletionStage<OptionalLong> acquire(LeaseRequest request, long minimumTerm) {
            requests.add(request);
            return CompletableFuture.completedFuture(OptionalLong.of(minimumTerm));
        }

        @Override
        public CompletionStage<Boolean> renew(LeaseRequest request) {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public CompletionStage<Void> release(LeaseRequest request) {
            return CompletableFuture.completedFuture(null);
        }
    }
}
