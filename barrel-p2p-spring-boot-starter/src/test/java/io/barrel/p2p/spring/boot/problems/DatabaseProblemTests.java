package io.barrel.p2p.spring.boot.problems;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.io.disk.IncidentFile;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.TableKeys;
import io.barrel.p2p.spring.boot.jdbc.JdbcFence;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The problems of a cluster with a database. */
class DatabaseProblemTests extends ProblemRows {

    private VirtualDatabase database;
    private Instance a;

    @BeforeEach
    void addFirstInstance() {
        database = cluster.newDatabase();
        a = cluster.add("a").database(database);
    }

    @Row(ProblemCode.DATABASE_FAILING)
    void databaseIsDown() {
        absentOn(a.start());

        a.databaseReachable = false;
        a.map("flags").put("sale", "on");

        assertThat(begins("error", "store")).contains("Connection refused");
        endsAfter("the database", () -> a.databaseReachable = true);
    }

    @Row(ProblemCode.DATABASE_KEY_MISSING)
    void leaseTableHasLostItsKey() {
        absentOn(a.start());

        database.jdbc().execute("alter table p2p_lease drop primary key");
        a.start();

        begins("error", "p2p_lease");
        addKey("alter table p2p_lease add primary key (cluster_name, lease_name, scope_name)");
    }

    @Row(ProblemCode.DATABASE_KEY_MISSING)
    void fenceTableHasNoKeyAndNeitherHasThatOfAPartThatIsOff() {
        a.start();
        database.jdbc().execute("alter table p2p_run drop primary key");
        absentOn(a.start("barrel.p2p.jdbc.exactly-once.enabled=false"));

        database.jdbc().execute("create table p2p_fence (name varchar(200) not null, term bigint, holder varchar)");
        a.bean(JdbcFence.class);

        begins("error", "p2p_fence");
        addKey("alter table p2p_fence add primary key (name)");
    }

    /** The keys are checked in real time. */
    private void addKey(String statement) {
        endsAfter(statement, () -> {
            database.jdbc().execute(statement);
            TableKeys keys = a.bean(Database.class).keys();
            await().atMost(AWAIT_TIMEOUT).until(() -> keys.problems().findAny().isEmpty());
        });
    }

    @Row(ProblemCode.DATABASE_ROUTING)
    void reminderIsScheduledInTheTransactionOfATenant() {
        ThreadLocal<String> tenant = new ThreadLocal<>();
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return tenant.get();
            }
        };
        router.setDefaultTargetDataSource(database.dataSource(() -> true));
        router.setTargetDataSources(Map.of("acme", cluster.newDatabase().dataSource(() -> true)));
        absentOn(a.database(router).start());

        tenant.set("acme");
        placeOrder(tenant::remove);

        begins("warning", "outbox");
        endsAfter("transaction of the database with the cluster's tables", () -> {
            a.start();
            placeOrder(() -> {});
        });
    }

    private void placeOrder(Runnable beforeCommit) {
        new TransactionTemplate(a.bean(PlatformTransactionManager.class)).executeWithoutResult(status -> {
            a.bean(P2pReminders.class).scheduleAfterCommit("unpaid", "1", Reminder.in(Duration.ofDays(1)), "order");
            beforeCommit.run();
        });
    }

    @Row(ProblemCode.DATABASE_DIVERGED)
    void databaseIsRestoredUnderARunningNode() {
        absentOn(a.start());

        List<String> dump = database.dump();
        cluster.join(a.map("flags").put("sale", "on"));
        cluster.advance(Duration.ofMinutes(1));
        database.restore(dump);

        begins("warning", generatedSubject());
        Path file = IncidentFile.in(a.dataDir).path();
        endsAfter("deleting " + file, () -> Files.delete(file));
    }

    @Row(ProblemCode.DATABASE_COPIED)
    void nodeStartsOnACopy() {
        a.start();
        Instance b = cluster.add("b").database(database).start();
        absentOn(b);

        b.stop();
        VirtualDatabase copy = cluster.newDatabase();
        copy.restore(database.dump());
        b.database(copy).start();

        begins("warning", "a@test");
        String moved = "barrel.p2p.jdbc.moved=true";
        endsAfter(moved, () -> b.start(moved));
    }

    @Row(ProblemCode.DATABASE_SHARED)
    void anotherApplicationUsesTheTables() {
        absentOn(a.start());

        Instance b = cluster.add("b").database(database).start("barrel.p2p.cookie=the-secret-of-another-application");

        begins("error", "b@test");
        endsAfter("its own barrel.p2p.cluster-name", () -> b.start("barrel.p2p.cluster-name=billing"));
    }

    @Row(ProblemCode.FOREIGN_DATA)
    void cookieIsReplacedWhileNoNodeRuns() {
        absentOn(a.start());
        placeOrder(() -> {});
        a.crash();

        a.start("barrel.p2p.cookie=another-secret");

        begins("error", "database");
        assertThat(a.node().reminders().find("unpaid", "1")).isEmpty();
        endsAfter(
                "barrel.p2p.previous-cookies",
                () -> a.start("barrel.p2p.previous-cookies=the-secret-of-a-virtual-cluster"));
        assertThat(a.node().reminders().find("unpaid", "1")).isPresent();
    }

    @Row(ProblemCode.DATABASE_UNVERIFIED)
    void onlyMemberHasLostItsDatabase() {
        a.start();
        Instance b = cluster.add("b").database(database).start();
        absentOn(b);

        b.stop();
        a.databaseReachable = false;
        b.start();

        begins("error", "a@test");
        endsAfter("Restore that node's access to the database", () -> a.databaseReachable = true);
    }

    @Row(ProblemCode.NODE_UNREACHABLE)
    void udpIsBlocked() {
        absentOn(a.start());

        Instance b = cluster.add("b").database(database);
        cluster.isolate(b);
        b.start();

        begins("error", "b@test");
        endsAfter("Open UDP port 9100", cluster.network::heal);
    }
}
