package io.barrel.p2p.spring.boot.jdbc.released;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;
import static org.awaitility.Awaitility.await;
import static org.springframework.web.socket.CloseStatus.POLICY_VIOLATION;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.runtime.engine.Version;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.barrel.p2p.spring.boot.jdbc.process.ApplicationProcess;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.testsupport.Release;
import io.barrel.testsupport.node.PatientNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Three processes of a {@link Ledger} are updated from the previous release to today's code and back, under writes, and
 * judged by what they acknowledged. Two restart on their data directories. The third is replaced by a node with an
 * empty disk, and stops as soon as that is ready. All compete for a ShedLock lock throughout, and reach each other's
 * STOMP clients after each step. After a failure, the logs stay in the temporary directory.
 */
@Tag("pre-release")
class ReleasedApplicationIT {

    private static final int INSTANCES = 3;

    /** Few enough for most of them to be written, removed and written again. */
    private static final int KEYS = 50;

    /** Between two changes of a key, so that the later one has the later timestamp on whichever node. */
    private static final Duration PAUSE = Duration.ofMillis(50);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final List<String> properties = new ArrayList<>(List.of(
            "spring.application.name=ledger",
            "spring.main.web-application-type=servlet",
            "server.address=127.0.0.1",
            "server.port=0",
            "barrel.p2p.stomp.enabled=true",
            "management.endpoint.health.group.readiness.include=readinessState,p2p",
            "barrel.p2p.cookie=the cookie of old and new",
            "barrel.p2p.bind-address=127.0.0.1"));

    private final List<Instance> started = new ArrayList<>();
    private final List<Instance> serving = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);

    /** The acknowledged entries, by {@code table/key}. */
    private final Map<String, String> entries = new HashMap<>();

    /** The acknowledged reminders that are due. */
    private final List<String> payments = new ArrayList<>();

    private String releasedClassPath;

    private record Instance(String node, boolean released, ApplicationProcess process) {

        boolean isReady() {
            process.requireAlive();
            return process.hasStarted() && process.ask("readiness").equals("UP");
        }

        int port() {
            return Integer.parseInt(process.ask("port"));
        }

        List<String> list(String command) {
            return List.of(process.ask(command).split(" ", -1));
        }
    }

    @BeforeEach
    void unpackRelease() throws IOException {
        releasedClassPath = Release.classPath(directory, Map.of("core", BarrelP2p.class, "starter", P2pMaps.class));
    }

    @AfterEach
    void killAll() {
        started.forEach(instance -> instance.process().close());
    }

    @Test
    void updateAndRollbackWithoutADatabaseLoseNothing() {
        properties.addAll(List.of("barrel.p2p.jdbc.enabled=false", "barrel.p2p.discovery.dir=discovery"));

        updateAndRollBack();

        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(Files.readAllLines(directory.resolve(Ledger.PAYMENTS)))
                        .hasSameElementsAs(payments));
    }

    @Test
    void updateAndRollbackWithADatabaseLoseNothingAndRunNothingTwice() {
        String url = TestDatabase.POSTGRESQL.newDatabase();
        JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
        jdbc.execute("create table " + Ledger.PAYMENTS + " (id text not null)");
        properties.addAll(List.of(
                "spring.datasource.url=" + url,
                "barrel.p2p.jdbc.enabled=true",
                "barrel.p2p.jdbc.initialize-schema=always",
                "barrel.p2p.discovery.backends=static"));

        updateAndRollBack();

        // Only the tables have the entries for this node.
        serving.forEach(instance -> instance.process().stop(PROCESS_TIMEOUT));
        serving.clear();
        Instance alone = start("alone", true, 0);
        await().atMost(PROCESS_TIMEOUT).until(alone::isReady);
        serving.add(alone);
        awaitAgreement();
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(jdbc.queryForList("select id from " + Ledger.PAYMENTS, String.class))
                        .containsExactlyInAnyOrderElementsOf(payments));
    }

    private void updateAndRollBack() {
        for (int i = 1; i <= INSTANCES; i++) {
            serving.add(start("ledger-" + i, true, 1));
        }
        await().atMost(PROCESS_TIMEOUT).until(() -> serving.stream().allMatch(Instance::isReady));
        writeOnEach();
        rollTo(false);
        rollTo(true);
    }

    private void rollTo(boolean released) {
        for (Instance former : List.copyOf(serving)) {
            if (former.node().startsWith("ledger-" + INSTANCES)) {
                serve(start(former.node() + "x", released, 1));
                stop(former);
            } else {
                stop(former);
                serve(start(former.node(), released, 1));
            }
            writeOnEach();
            awaitAgreement();
            awaitAnAuditOnEach();
            for (Instance from : serving) {
                serving.stream().filter(to -> !to.equals(from)).forEach(to -> assertReachesClients(from, to));
            }
        }
    }

    /** Each instance gets the lock, and no run has ever begun before the one before it had ended. */
    private void awaitAnAuditOnEach() {
        int before = audits().size();
        List<String> ends = serving.stream()
                .map(instance -> instance.process().name() + " ends")
                .toList();
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(audits().stream().skip(before)).containsAll(ends));

        List<String> lines = audits();
        for (int i = 0; i + 1 < lines.size(); i += 2) {
            assertThat(lines.get(i + 1))
                    .as("line %d of the audits", i + 2)
                    .isEqualTo(lines.get(i).replace(" begins", " ends"));
        }
    }

    private List<String> audits() {
        return linesOf(directory.resolve(Audit.RECORD));
    }

    /** A message, a ban and a logout on one instance take effect on the WebSockets of another. */
    private void assertReachesClients(Instance from, Instance to) {
        String pair = from.process().name() + ".to." + to.process().name() + "." + started.size();
        Browser banned = open(from, to, "banned." + pair);
        Browser leaving = open(from, to, "leaving." + pair);

        from.process().ask("notify " + banned.user + " goodbye");
        assertThat(banned.message).as(pair).succeedsWithin(LONG_AWAIT_TIMEOUT).isEqualTo("goodbye");

        assertThat(from.process().ask("ban " + banned.user)).as(pair).isEqualTo("1 closed, [] unconfirmed");
        assertThat(banned.closed).as(pair).succeedsWithin(LONG_AWAIT_TIMEOUT).isEqualTo(POLICY_VIOLATION.getCode());
        assertThat(leaving.closed).as(pair).isNotDone();

        assertThat(leaving.logOut(from.port()))
                .as(pair)
                .succeedsWithin(LONG_AWAIT_TIMEOUT)
                .isEqualTo(200);
        assertThat(leaving.closed).as(pair).succeedsWithin(LONG_AWAIT_TIMEOUT).isEqualTo(POLICY_VIOLATION.getCode());
    }

    private static Browser open(Instance from, Instance to, String user) {
        Browser browser = new Browser(to.port(), user);
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> from.process().ask("subscribed " + user).equals("true"));
        return browser;
    }

    private Instance start(String node, boolean released, int minimumPeers) {
        List<String> all = new ArrayList<>(PatientNodes.PROPERTIES);
        all.addAll(properties);
        all.add("barrel.p2p.node-name=" + node + "@test");
        all.add("barrel.p2p.data-dir=data/" + node);
        all.add("barrel.p2p.health.minimum-peers=" + minimumPeers);
        String classPath = released ? releasedClassPath : System.getProperty("java.class.path");
        String name = started.size() + "-" + node + (released ? "-released" : "-today");
        Instance instance = new Instance(
                node, released, new ApplicationProcess(classPath, Ledger.class.getName(), directory, name, all));
        started.add(instance);
        return instance;
    }

    private void serve(Instance instance) {
        writeUntil(instance::isReady);
        serving.add(instance);
    }

    private void stop(Instance instance) {
        serving.remove(instance);
        instance.process().terminate();
        writeUntil(() -> !instance.process().isAlive());
    }

    private void writeOnEach() {
        int enough = payments.size() + 10 * serving.size();
        writeUntil(() -> payments.size() >= enough);
    }

    /** Writes on one serving instance after the other, as behind a load balancer. No write may fail. */
    private void writeUntil(BooleanSupplier done) {
        await().atMost(PROCESS_TIMEOUT).pollInSameThread().pollInterval(PAUSE).until(() -> {
            write(serving.get(payments.size() % serving.size()).process());
            return done.getAsBoolean();
        });
    }

    private void write(ApplicationProcess process) {
        String id = "write-" + payments.size();
        for (String table : List.of(Ledger.BALANCES, Ledger.RENEWALS)) {
            // One entry of each write stays, so that no later write hides its loss.
            put(process, table, id, id);
            String key = "key-" + random.nextInt(KEYS);
            if (random.nextBoolean()) {
                put(process, table, key, id);
            } else {
                process.ask("remove " + table + " " + key);
                entries.remove(table + "/" + key);
            }
        }
        process.ask("pay " + id);
        payments.add(id);
    }

    private void put(ApplicationProcess process, String table, String key, String value) {
        process.ask("put " + table + " " + key + " " + value);
        entries.put(table + "/" + key, value);
    }

    /** All are ready, know each other with the right versions and have exactly what was acknowledged, and one leads. */
    private void awaitAgreement() {
        List<String> acknowledged =
                entries.entrySet().stream().map(Object::toString).toList();
        long current = serving.stream().filter(instance -> !instance.released()).count();
        await().atMost(LONG_AWAIT_TIMEOUT).untilAsserted(() -> {
            for (Instance instance : serving) {
                String name = instance.process().name();
                assertThat(instance.isReady()).as("%s is ready", name).isTrue();
                assertThat(instance.list("versions"))
                        .as("the versions that %s sees", name)
                        .hasSameSizeAs(serving)
                        .filteredOn(Version.current()::equals)
                        .hasSize((int) current);
                assertThat(instance.list("entries"))
                        .as("the entries of %s", name)
                        .hasSameElementsAs(acknowledged);
            }
            assertThat(serving).map(instance -> instance.process().ask("leads")).containsOnlyOnce("true");
        });
    }
}
