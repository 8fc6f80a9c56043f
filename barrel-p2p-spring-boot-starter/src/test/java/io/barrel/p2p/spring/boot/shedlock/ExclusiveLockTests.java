package io.barrel.p2p.spring.boot.shedlock;

import static io.barrel.p2p.spring.boot.shedlock.LockCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.client.lock.Lease;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.leader.LeaseUnavailable;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcLeaseArbiter;
import io.barrel.p2p.spring.boot.internal.jdbc.Schema;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Locks with a lease in H2. The nodes run in virtual time, so no lease expires by itself. */
@Tag("long")
class ExclusiveLockTests {

    private final DataSource dataSource = new DriverManagerDataSource(TestDatabase.H2.newDatabase());
    private final Database database = new Database(dataSource, () -> null, "p2p_", () -> "shop");
    private final Set<Integer> partitioned = new HashSet<>();

    /** The nodes that are cut off from the database while it grants their next lease. */
    private final Set<Integer> losesReply = new HashSet<>();

    @AutoClose
    private final LockCluster cluster = new LockCluster(LockCluster.builder(3)
            .configure((node, index) -> node.with(LeaseConfig.builder()
                    .arbiter(arbiter(index))
                    .lockGuarantee(Guarantee.EXCLUSIVE)
                    .build())));

    private LeaseArbiter arbiter(int index) {
        DataSource network = new DelegatingDataSource(dataSource) {
            @Override
            public Connection getConnection() throws SQLException {
                if (partitioned.contains(index)) {
                    throw new SQLException("the database is down");
                }
                return super.getConnection();
            }
        };
        JdbcLeaseArbiter arbiter = new JdbcLeaseArbiter(new Database(network, () -> null, "p2p_", () -> "shop"), LONG);
        // It then keeps no connection.
        arbiter.close();
        LeaseArbiter connected = mock(LeaseArbiter.class, delegatesTo(arbiter));
        willAnswer(call -> {
                    CompletionStage<OptionalLong> reply = arbiter.acquire(call.getArgument(0), call.getArgument(1));
                    if (losesReply.remove(index)) {
                        partitioned.add(index);
                        throw new IllegalStateException("the connection was reset");
                    }
                    return reply;
                })
                .given(connected)
                .acquire(any(), anyLong());
        return connected;
    }

    @BeforeEach
    void createTable() {
        new Schema(database).create("p2p_lease");
    }

    private Duration leaseLeft() {
        String left = "select expires_at - " + database.dialect().now() + " from p2p_lease";
        return Duration.ofMillis(
                database.autoCommit(jdbc -> Objects.requireNonNull(jdbc.queryForObject(left, Long.class))));
    }

    @Test
    void inAPartitionOnlyOneSideGetsTheLock() {
        cluster.nodes.partition(cluster.node(0));
        cluster.advance(Duration.ofSeconds(30));

        SimpleLock lock = cluster.take(cluster.node(0));
        cluster.assertLocked(cluster.node(1));
        lock.unlock();

        cluster.assertFree(cluster.node(1));
    }

    /** The record of the other side's grant, which got no lease, is the newer one when the records meet. */
    private SimpleLock lockThatTheOtherSideHasAskedFor() {
        cluster.nodes.partition(cluster.decider(0));
        cluster.advance(Duration.ofSeconds(30));
        SimpleLock lock = cluster.take(cluster.node(0));
        cluster.assertLocked(cluster.node(1));
        cluster.nodes.heal();
        cluster.nodes.awaitConnected();
        cluster.advance(Duration.ofSeconds(30));
        return lock;
    }

    @Test
    void grantWithoutALeaseDoesNotCountAsASecondHolder() {
        lockThatTheOtherSideHasAskedFor().unlock();

        assertThat(cluster.node(0).p2p().problems().current())
                .extracting(Problem::code)
                .doesNotContain(ProblemCode.GUARANTEE_WEAKENED);
        cluster.assertFree(cluster.node(1));
    }

    @Test
    void grantWithoutALeaseDoesNotPreventAnExtension() {
        assertThat(lockThatTheOtherSideHasAskedFor().extend(Duration.ofHours(1), Duration.ZERO))
                .isPresent();

        assertThat(leaseLeft()).isGreaterThan(LONG);
    }

    @Test
    void lockThatAnOperatorHasFreedIsNotExtended() {
        SimpleLock lock = cluster.take(cluster.node(0));

        assertThat(cluster.node(0).p2p().shedLocks().free(LockCluster.JOB).join())
                .isEqualTo(Lease.Result.DONE);

        assertThat(lock.extend(LONG, Duration.ZERO)).isEmpty();
    }

    @Test
    void leaseFollowsExtensionsAndTheMinimumDuration() {
        SimpleLock lock = cluster.take(cluster.node(0));
        assertThat(leaseLeft()).isBetween(Duration.ofMinutes(8), LONG);

        lock = lock.extend(Duration.ofHours(1), Duration.ofMinutes(5)).orElseThrow();
        assertThat(leaseLeft()).isBetween(Duration.ofMinutes(58), Duration.ofHours(1));

        lock.unlock();
        assertThat(leaseLeft()).isBetween(Duration.ofMinutes(3), Duration.ofMinutes(5));
    }

    @Test
    void nodeWithoutTheDatabaseGetsNoLockAndLeavesItToOthers() {
        partitioned.add(0);

        cluster.assertLocked(cluster.node(0));
        cluster.assertLocked(cluster.node(0));
        cluster.advance(Duration.ofSeconds(1));

        cluster.assertFree(cluster.node(1));
        assertThat(cluster.node(0).events(LeaseUnavailable.class))
                .containsExactly(new LeaseUnavailable("lock:job", "arbiter_failed"));
        partitioned.clear();
        cluster.assertFree(cluster.node(0));
    }

    @Test
    void leaseThatCouldNotBeReleasedEndsWithTheOutage() {
        SimpleLock lock = cluster.take(cluster.node(0));
        partitioned.add(0);
        lock.unlock();
        cluster.advance(Duration.ofSeconds(30));
        cluster.assertLocked(cluster.node(1));

        partitioned.clear();
        cluster.advance(Duration.ofSeconds(3));

        cluster.assertFree(cluster.node(1));
    }

    @Test
    void leaseOfARequestWhoseReplyWasLostEndsWithTheOutage() {
        cluster.assertFree(cluster.node(0));
        losesReply.add(0);
        cluster.assertLocked(cluster.node(0));
        cluster.advance(Duration.ofSeconds(30));
        cluster.assertLocked(cluster.node(1));

        partitioned.clear();
        cluster.advance(Duration.ofSeconds(3));

        cluster.assertFree(cluster.node(1));
    }

    @Test
    void operatorFreesTheLeaseWithTheLockOfACrashedNode() {
        cluster.take(cluster.node(0));
        cluster.advance(Duration.ofSeconds(1));
        cluster.nodes.crash(cluster.node(0));
        cluster.advance(Duration.ofSeconds(15));

        assertThat(cluster.node(1).p2p().shedLocks().free(LockCluster.JOB).join())
                .isEqualTo(Lease.Result.DONE);

        cluster.assertFree(cluster.node(2));
    }
}
