package io.barrel.p2p.spring.boot.jdbc.faults;

import static io.barrel.p2p.spring.boot.jdbc.faults.Outcomes.awaitNone;
import static io.barrel.p2p.spring.boot.jdbc.faults.Outcomes.without;
import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.jdbc.PostgresServer;
import io.barrel.p2p.spring.boot.jdbc.faults.Deployment.Host;
import io.barrel.p2p.spring.boot.jdbc.process.ApplicationProcess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.springframework.jdbc.core.JdbcTemplate;

/** What operators and platforms do to a database and a network, under load. Each operation leaves everything healed. */
final class Operations {

    private static final String ORDERS = "select id from orders";
    private static final String ENDED =
            "select subject from effect where kind = 'REMINDER' union select id from orders where cancelled";
    private static final String SESSIONS =
            " from pg_stat_activity where backend_type = 'client backend' and pid <> pg_backend_pid()";

    /** The time in which nodes write again what a server lacks. Until then they must not all lose their disks. */
    private static final Duration REWRITE = Duration.ofSeconds(20);

    enum Operation {
        FAILOVER_TO_A_STANDBY,
        MOVE,
        RESTORE_UNDER_RUNNING_NODES,
        RESTORE_WITH_ALL_NODES_STOPPED,
        COPY_FOR_STAGING,
        BLOCKED_UDP
    }

    private interface Step {
        void run() throws Exception;
    }

    final Map<Operation, Integer> counts = new EnumMap<>(Operation.class);

    /** The orders that a restore has taken out of the application's table. */
    final Set<String> lostOrders = new HashSet<>();

    /** Those of them whose reminders live on in running nodes. */
    final Set<String> mayFireWithoutOrder = new HashSet<>();

    /** The orders whose effect or cancellation a restore undid, while running nodes know their reminders as ended. */
    final Set<String> mayLackEffect = new HashSet<>();

    final List<String> connectionsLeftBehind = new ArrayList<>();
    final List<String> leakedToStaging = new ArrayList<>();
    final List<String> missingWithoutUdp = new ArrayList<>();

    private final Deployment deployment;
    private final Clients clients;
    private final Random random;
    private final List<Operation> remaining = new ArrayList<>();

    Operations(Deployment deployment, Clients clients, Random random) {
        this.deployment = deployment;
        this.clients = clients;
        this.random = random;
    }

    /** Plays each once, as briefly as it can. */
    void playEach() throws Exception {
        restoreStopped("TERM");
        failOver(3);
        restoreRunning();
        besideStaging(this::move);
        deployment.replaceAll("TERM");
        withoutUdp(this::awaitProgress);
    }

    /** Draws without replacement. */
    void playNext() throws Exception {
        if (remaining.isEmpty()) {
            remaining.addAll(List.of(Operation.values()));
            Collections.shuffle(remaining, random);
        }
        Operation next = remaining.remove(0);
        switch (next) {
            case FAILOVER_TO_A_STANDBY -> failOver(random.nextInt(3, 31));
            case MOVE -> move();
            case RESTORE_UNDER_RUNNING_NODES -> restoreRunning();
            case RESTORE_WITH_ALL_NODES_STOPPED -> restoreStopped(anySignal());
            case COPY_FOR_STAGING -> besideStaging(this::awaitProgress);
            case BLOCKED_UDP -> withoutUdp(this::replaceOne);
        }
        if (next == Operation.MOVE || next == Operation.RESTORE_UNDER_RUNNING_NODES) {
            Thread.sleep(REWRITE.toMillis());
        }
    }

    private String anySignal() {
        return random.nextBoolean() ? "KILL" : "TERM";
    }

    private void begin(Operation operation) {
        // A node answers when it is synchronized.
        deployment.running().forEach(process -> process.ask("entries"));
        Deployment.log(operation.name());
        counts.merge(operation, 1, Integer::sum);
    }

    /** Waits until thirty more orders are committed, and ten more have ended. */
    private void awaitProgress() {
        JdbcTemplate jdbc = deployment.jdbc;
        int orders = ids(jdbc, ORDERS).size();
        int ended = ids(jdbc, ENDED).size();
        await("progress")
                .atMost(LONG_AWAIT_TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> ids(jdbc, ORDERS).size() >= orders + 30
                        && ids(jdbc, ENDED).size() >= ended + 10);
    }

    private static Set<String> ids(JdbcTemplate jdbc, String sql) {
        return new HashSet<>(jdbc.queryForList(sql, String.class));
    }

    /** Promotes a synchronous standby. The leader stays with the old primary, whose commits hang until it stops. */
    private void failOver(int seconds) throws Exception {
        begin(Operation.FAILOVER_TO_A_STANDBY);
        Host leader = deployment.leaderOr(deployment.hosts.get(0));
        String oldUrl = deployment.url;
        JdbcTemplate old = deployment.jdbc;
        Runnable heal;
        try (PostgresServer primary = deployment.postgres) {
            PostgresServer standby = primary.copy(true);
            old.execute("alter system set synchronous_standby_names = '*'");
            old.execute("select pg_reload_conf()");
            await("the standby")
                    .atMost(LONG_AWAIT_TIMEOUT)
                    .until(() -> ids(old, "select sync_state from pg_stat_replication")
                            .contains("sync"));
            awaitProgress();
            assertThat(deployment.jdbc(standby).queryForObject("select pg_promote()", Boolean.class))
                    .isTrue();
            heal = deployment.network.cut((from, to) -> from == leader.number || to == leader.number);
            deployment.switchTo(standby);
            leader.database.redirect(oldUrl);
            for (Host host : deployment.hosts) {
                if (!host.equals(leader)) {
                    host.database.refuse();
                    host.database.forward();
                }
            }
            Thread.sleep(seconds * 1_000L);
        }
        leader.database.redirect(deployment.url);
        heal.run();
        awaitProgress();
    }

    /** Copies the server while application tables are locked. On the old server, only the starter's stay writable. */
    private void move() throws Exception {
        begin(Operation.MOVE);
        JdbcTemplate old = deployment.jdbc;
        try (PostgresServer source = deployment.postgres) {
            try (Connection connection = DriverManager.getConnection(deployment.url);
                    Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute("drop table orders, effect");
                deployment.switchTo(source.copy(false));
                deployment.running().forEach(process -> process.ask("retire-connections"));
                connection.commit();
            }
            connectionsLeftBehind.addAll(
                    awaitNone(LONG_AWAIT_TIMEOUT, () -> old.queryForList("select query" + SESSIONS, String.class)));
        }
    }

    private void restoreRunning() throws Exception {
        begin(Operation.RESTORE_UNDER_RUNNING_NODES);
        PostgresServer backup = deployment.postgres.copy(false);
        awaitProgress();
        disconnect();
        mayFireWithoutOrder.addAll(missingIn(backup, ORDERS));
        mayLackEffect.addAll(missingIn(backup, ENDED));
        restore(backup);
        awaitProgress();
    }

    /** The nodes keep their disks, and must go back with the table: reminders fire again, and the map is as it was. */
    private void restoreStopped(String signal) throws Exception {
        begin(Operation.RESTORE_WITH_ALL_NODES_STOPPED);
        awaitProgress();
        clients.pause();
        Runnable rewind = clients.mark();
        PostgresServer backup = deployment.postgres.copy(false);
        clients.resume();
        awaitProgress();
        deployment.stopAll(signal);
        clients.pause();
        disconnect();
        restore(backup);
        rewind.run();
        clients.resume();
        deployment.awaitAllStarted();
    }

    private void disconnect() {
        deployment.hosts.forEach(host -> host.database.refuse());
        await("the end of all sessions")
                .atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> ids(deployment.jdbc, "select pid" + SESSIONS).isEmpty());
    }

    private List<String> missingIn(PostgresServer backup, String sql) {
        return without(ids(deployment.jdbc, sql), ids(deployment.jdbc(backup), sql));
    }

    private void restore(PostgresServer backup) {
        lostOrders.addAll(missingIn(backup, ORDERS));
        deployment.postgres.close();
        deployment.switchTo(backup);
        deployment.hosts.forEach(host -> host.database.forward());
    }

    /** Staging must serve its own database. If its order or its key reaches production, the final checks find it. */
    private void besideStaging(Step meanwhile) throws Exception {
        begin(Operation.COPY_FOR_STAGING);
        String name = "staging" + counts.get(Operation.COPY_FOR_STAGING);
        try (PostgresServer copy = PostgresServer.fromDump(deployment.url);
                ApplicationProcess staging = deployment.startStaging(name, copy)) {
            JdbcTemplate jdbc = deployment.jdbc(copy);
            meanwhile.run();
            staging.awaitStart();
            staging.ask("entries");
            staging.ask("put " + name + " value");
            staging.ask("order " + name + " " + System.currentTimeMillis() + " true");
            await("the effect in staging")
                    .atMost(LONG_AWAIT_TIMEOUT)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> ids(jdbc, ENDED).contains(name));
            leakedToStaging.addAll(without(Outcomes.effectsWithoutOrder(jdbc), mayFireWithoutOrder));
        }
    }

    /** If all work is leased, each node must get the map, and each due order its effect, before packets pass again. */
    private void withoutUdp(Step meanwhile) throws Exception {
        begin(Operation.BLOCKED_UDP);
        Runnable heal = deployment.network.cut((from, to) -> true);
        meanwhile.run();
        if (deployment.alwaysLeased) {
            clients.pause();
            Set<String> later = ids(deployment.jdbc, ORDERS + " where due > now()");
            missingWithoutUdp.addAll(awaitNone(LONG_AWAIT_TIMEOUT, clients::wrongEntries));
            missingWithoutUdp.addAll(awaitNone(LONG_AWAIT_TIMEOUT, () -> without(ordersWithoutEffect(), later)));
            clients.resume();
        }
        heal.run();
        deployment.awaitAllStarted();
    }

    private void replaceOne() throws Exception {
        Host host = deployment.hosts.get(random.nextInt(Deployment.HOSTS));
        // The block must end within Outcomes.WELL_BEFORE, however long the start takes.
        long end = System.currentTimeMillis() + random.nextInt(35_000, 55_000);
        host.stop(anySignal());
        host.start(true);
        Thread.sleep(Math.max(0, end - System.currentTimeMillis()));
    }

    /** The orders that are still owed an effect. */
    List<String> ordersWithoutEffect() {
        return without(Outcomes.ordersWithoutEffect(deployment.jdbc), mayLackEffect);
    }
}
