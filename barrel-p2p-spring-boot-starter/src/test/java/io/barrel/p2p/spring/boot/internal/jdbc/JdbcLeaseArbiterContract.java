package io.barrel.p2p.spring.boot.internal.jdbc;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.scope.Scope;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.support.JdbcUtils;

/** Leases in p2p_lease, on a pool with auto-commit off. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JdbcLeaseArbiterContract {

    private static final String ROLLUP = "election:rollup";
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final int POOL_SIZE = 5;
    private static final Scope ORDERS = Scope.of("orders", null);

    private final HikariDataSource pool = new HikariDataSource();
    private final Database database = new Database(pool, () -> null, "p2p_", () -> "shop");
    private final List<JdbcLeaseArbiter> arbiters = new ArrayList<>();

    abstract String newDatabase();

    @BeforeAll
    void createTable() {
        pool.setJdbcUrl(newDatabase());
        pool.setAutoCommit(false);
        pool.setMaximumPoolSize(POOL_SIZE);
        new Schema(database).create("p2p_lease");
        new Schema(database).create("p2p_entry");
    }

    @AfterEach
    void clear() {
        arbiters.forEach(JdbcLeaseArbiter::close);
        arbiters.clear();
        database.autoCommit(jdbc -> jdbc.update("delete from p2p_lease"));
    }

    @AfterAll
    void closePool() {
        pool.close();
    }

    private JdbcLeaseArbiter arbiter(Database target, Duration lease) {
        JdbcLeaseArbiter arbiter = new JdbcLeaseArbiter(target, lease);
        arbiters.add(arbiter);
        return arbiter;
    }

    private JdbcLeaseArbiter arbiter() {
        return arbiter(database, LONG);
    }

    private static LeaseRequest request(String holder) {
        return request(holder, ORDERS);
    }

    private static LeaseRequest request(String holder, Scope scope) {
        return new LeaseRequest(ROLLUP, scope, holder, LONG);
    }

    private static <T> T done(CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    @Test
    void leasePassesOnWithRisingTermsAndLateCallsChangeNothing() {
        JdbcLeaseArbiter arbiter = arbiter();
        assertThat(done(arbiter.acquire(request("a"), 100))).hasValue(100);
        assertThat(done(arbiter.acquire(request("b"), 200))).isEmpty();
        assertThat(done(arbiter.renew(request("b")))).isFalse();

        done(arbiter.release(request("a")));
        assertThat(done(arbiter.renew(request("a")))).isFalse();
        assertThat(done(arbiter.acquire(request("b"), 1))).hasValue(101);
        done(arbiter.release(request("a")));
        assertThat(done(arbiter.renew(new LeaseRequest(ROLLUP, ORDERS, "a", Duration.ofMillis(1)))))
                .isFalse();

        assertThat(done(arbiter.acquire(request("c"), 1))).isEmpty();
        assertThat(IntStream.range(0, 20)).allMatch(renewal -> done(arbiter.renew(request("b"))));
    }

    @Test
    void rowsOfFreeLocksAreBoundedAndOthersStay() {
        JdbcLeaseArbiter arbiter = arbiter();
        LeaseRequest held = new LeaseRequest("lock:z", ORDERS, "a", LONG);
        String rows = IntStream.range(0, LeaseTable.KEPT_LOCKS + 100)
                .mapToObj(i -> "('shop', 'lock:order-" + i + "', '', 'orders', 'a', 1, 0, 0)")
                .collect(Collectors.joining(", "));
        done(arbiter.acquire(held, 1));
        database.autoCommit(jdbc -> jdbc.update("insert into p2p_lease values " + rows));
        done(arbiter.acquire(request("a"), 100));
        done(arbiter.release(request("a")));

        assertThat(done(arbiter().acquire(new LeaseRequest("lock:new", ORDERS, "b", LONG), 1)))
                .isPresent();

        List<String> names =
                database.autoCommit(jdbc -> jdbc.queryForList("select lease_name from p2p_lease", String.class));
        assertThat(names).hasSize(LeaseTable.KEPT_LOCKS + 3);
        assertThat(done(arbiter.renew(held))).isTrue();
        assertThat(done(arbiter.acquire(request("b"), 1))).hasValue(101);
    }

    @Test
    void leaseExpiresByTheClockOfTheDatabaseAndIsNotRenewedAfterwards() {
        JdbcLeaseArbiter arbiter = arbiter();
        done(arbiter.acquire(new LeaseRequest(ROLLUP, ORDERS, "a", Duration.ofMillis(20)), 1));
        String left = "select expires_at - " + database.dialect().now() + " from p2p_lease";
        await().atMost(AWAIT_TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> database.autoCommit(jdbc -> Objects.requireNonNull(jdbc.queryForObject(left, Long.class)))
                        <= 0);

        assertThat(done(arbiter.renew(request("a")))).isFalse();
        assertThat(done(arbiter.acquire(request("b"), 1))).hasValue(2);
    }

    @Test
    void leaseIsTheSameWhileAScopeIsTurnedOnAndAnotherInOtherScopesAndClusters() {
        JdbcLeaseArbiter arbiter = arbiter();
        Scope scoped = Scope.of("orders", "sales");
        assertThat(done(arbiter.acquire(request("old"), 100))).isPresent();

        assertThat(done(arbiter.acquire(request("new", scoped), 1))).isEmpty();
        assertThat(done(arbiter.acquire(request("unscoped", Scope.of("billing", null)), 1)))
                .isEmpty();
        assertThat(done(arbiter.acquire(request("billing", Scope.of("billing", "billing")), 1)))
                .isPresent();
        assertThat(done(arbiter(new Database(pool, () -> null, "p2p_", () -> "Shop"), LONG)
                        .acquire(request("staging"), 1)))
                .isPresent();
        done(arbiter.release(request("old")));
        assertThat(done(arbiter.acquire(request("new", scoped), 1))).hasValue(101);
        assertThat(done(arbiter.acquire(request("old-2"), 1))).isEmpty();
    }

    @Test
    void longestNamesFit() {
        Scope scope = Scope.of("é".repeat(Scope.MAX_NAME), "ß".repeat(Scope.MAX_NAME));
        LeaseRequest longest = new LeaseRequest("n".repeat(200), scope, "h".repeat(320), Duration.ofDays(36_500));
        JdbcLeaseArbiter arbiter = arbiter();

        assertThat(done(arbiter.acquire(longest, Long.MAX_VALUE / 2))).hasValue(Long.MAX_VALUE / 2);
        assertThat(done(arbiter.renew(longest))).isTrue();
    }

    @Test
    void nodesThatAskAtOnceNeverHoldItTogether() {
        AtomicInteger holders = new AtomicInteger();
        List<Long> terms = new CopyOnWriteArrayList<>();
        List<CompletableFuture<Void>> nodes = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            JdbcLeaseArbiter arbiter = arbiter();
            Scope scope = i % 2 == 0 ? ORDERS : Scope.of("orders", "orders");
            Runnable node = () -> {
                while (terms.size() < 20) {
                    LeaseRequest request = request(UUID.randomUUID().toString(), scope);
                    done(arbiter.acquire(request, 1)).ifPresent(term -> {
                        int together = holders.incrementAndGet();
                        terms.add(term);
                        boolean renewed = done(arbiter.renew(request));
                        holders.decrementAndGet();
                        done(arbiter.release(request));
                        assertThat(together).isOne();
                        assertThat(renewed).isTrue();
                    });
                }
            };
            nodes.add(CompletableFuture.runAsync(node, task -> new Thread(task).start()));
        }

        assertThat(CompletableFuture.allOf(nodes.toArray(CompletableFuture[]::new)))
                .succeedsWithin(Duration.ofMinutes(1));
        assertThat(terms).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void keepsAConnectionOnlyWhileItHoldsALeaseAndRenewsWithAnExhaustedPool() throws SQLException {
        JdbcLeaseArbiter arbiter = arbiter();
        done(arbiter.acquire(request("a"), 1));
        List<Connection> application = new ArrayList<>();
        for (int i = 1; i < POOL_SIZE; i++) {
            application.add(pool.getConnection());
        }

        assertThat(done(arbiter.renew(request("a")))).isTrue();
        assertThat(arbiter.status()).isEqualTo(new JdbcLeaseArbiter.Status(1, null));
        done(arbiter.release(request("a")));
        application.forEach(JdbcUtils::closeConnection);

        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
    }

    @Test
    void lockLeavesTheConnectionOfTheStoreAloneWhileThePoolHasAnIdleOne() {
        KeptConnection ofStore = mock(KeptConnection.class);
        database.autoCommit(jdbc -> jdbc.update("delete from p2p_lease"));

        int rows =
                new LockConnections(database, 5_000).call(ofStore, 1_000, jdbc -> jdbc.update("delete from p2p_lease"));

        assertThat(rows).isZero();
        verifyNoInteractions(ofStore);
    }

    @ParameterizedTest
    @ValueSource(strings = {"scope", "lock:report"})
    void onlyOnH2ARestartedNodeTakesOverItsLease(String name) {
        done(arbiter().acquire(new LeaseRequest(name, ORDERS, "a@host/first/1", LONG), 1));

        assertThat(done(arbiter().acquire(new LeaseRequest(name, ORDERS, "a@ho/first/1", LONG), 1)))
                .isEmpty();
        assertThat(done(arbiter().acquire(new LeaseRequest(name, ORDERS, "a@host/second/1", LONG), 1))
                        .isPresent())
                .isEqualTo(database.dialect() == Dialect.H2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"scope", "lock:invoice-1"})
    void defaultLeasesNeedNoConnectionBesideThatOfTheStore(String name) throws SQLException {
        JdbcLeaseArbiter arbiter = arbiter(database, LONG);
        LeaseRequest lease = new LeaseRequest(name, ORDERS, "a", LONG);
        JdbcSharedStore store = new JdbcSharedStore(database);
        List<Connection> taken = new ArrayList<>();
        try {
            store.head("barrel_p2p:maps");
            assertThat(done(arbiter.acquire(lease, 1))).isPresent();
            while (taken.size() < POOL_SIZE - 1) {
                taken.add(pool.getConnection());
            }

            assertThat(done(arbiter.renew(lease))).isTrue();
        } finally {
            taken.forEach(JdbcUtils::closeConnection);
            store.close();
        }
    }

    @Test
    @Tag("pre-release")
    void returnsTheConnectionWhenALeaseExpiresWithoutARelease() {
        done(arbiter(database, Duration.ofSeconds(1))
                .acquire(new LeaseRequest(ROLLUP, ORDERS, "a", Duration.ofMillis(100)), 1));

        await().atMost(AWAIT_TIMEOUT).until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
    }

    @Test
    void lockedRowDoesNotDelayOtherLeases() throws SQLException {
        JdbcLeaseArbiter arbiter = arbiter(database, Duration.ofSeconds(9));
        LeaseRequest other = new LeaseRequest("job:invoices", ORDERS, "b", LONG);
        done(arbiter.acquire(request("a"), 1));
        done(arbiter.acquire(other, 1));

        try (Connection operator = pool.getConnection();
                Statement statement = operator.createStatement()) {
            statement.executeUpdate("update p2p_lease set renewals = 7 where cluster_name = 'shop' and lease_name = '"
                    + ROLLUP + "' and scope_name = ''");
            Thread blocked = new Thread(() -> arbiter.renew(request("a")));
            blocked.start();
            await().atMost(AWAIT_TIMEOUT)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> Stream.of(blocked.getStackTrace())
                            .anyMatch(frame -> frame.getMethodName().equals("execute")));

            assertThat(done(arbiter.renew(other))).isTrue();
            assertThat(blocked.isAlive()).isTrue();
            operator.rollback();
            await().atMost(AWAIT_TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> !blocked.isAlive());
        }
    }
}
