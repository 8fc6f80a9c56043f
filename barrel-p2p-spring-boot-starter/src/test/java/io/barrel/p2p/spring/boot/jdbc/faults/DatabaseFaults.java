package io.barrel.p2p.spring.boot.jdbc.faults;

import static io.barrel.p2p.spring.boot.jdbc.faults.Outcomes.awaitNone;
import static io.barrel.p2p.spring.boot.jdbc.faults.Outcomes.without;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.jdbc.faults.Deployment.Host;
import io.barrel.p2p.spring.boot.jdbc.faults.Faults.Fault;
import io.barrel.p2p.spring.boot.jdbc.faults.Journal.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.util.FileSystemUtils;

/**
 * Puts three processes of {@link Shop} and their PostgreSQL through {@link Faults} and {@link Operations}, and prints
 * the counts (benchmarks/evidence/database.md). {@code -Dfaults.minutes} sets the duration. A measurement of half an
 * hour, of which the build runs only {@link DatabaseOperationsIT}.
 */
@EnabledOnOs(OS.LINUX)
class DatabaseFaults {

    private static final Path DIRECTORY = Path.of("target", "database-faults").toAbsolutePath();
    private static final boolean GUARANTEES = Boolean.parseBoolean(System.getProperty("faults.guarantees", "true"));

    /** How long the healed cluster may take to catch up. Without the guarantees, it waits for what is lost. */
    private static final Duration CATCH_UP = GUARANTEES ? Duration.ofMinutes(5) : Duration.ofSeconds(20);

    private final StringBuilder table = new StringBuilder("| What | Count |\n|---|---|\n");
    private final List<String> failures = new ArrayList<>();

    private int minutes;

    @Test
    void guaranteesHold() throws Exception {
        run(Integer.getInteger("faults.minutes", 30), new Random().nextInt(1_000_000));
    }

    /** Runs for that many minutes; with 0, plays each operation once and no other fault. */
    void run(int duration, long defaultSeed) throws Exception {
        long seed = Long.getLong("faults.seed", defaultSeed);
        minutes = duration;
        FileSystemUtils.deleteRecursively(DIRECTORY);
        Deployment.log("seed " + seed);
        try (Deployment deployment = new Deployment(Files.createDirectories(DIRECTORY), GUARANTEES)) {
            for (Host host : deployment.hosts) {
                host.start(true);
            }
            deployment.hosts.forEach(host -> host.process().awaitStart());
            Clients clients = new Clients(deployment, new Random(~seed), Duration.ofMinutes(minutes));
            Faults faults = new Faults(deployment, new Random(seed));
            Operations operations = new Operations(deployment, clients, new Random(seed + 1));
            if (minutes == 0) {
                operations.playEach();
            } else {
                faults.play(Duration.ofMinutes(minutes), operations);
            }
            clients.stop();

            Deployment.log("healed");
            checkHealedCluster(deployment, clients, operations);
            checkNewNode(deployment, clients);
            Outcomes outcomes = new Outcomes(deployment);
            checkReminders(clients, operations, outcomes);
            checkOperations(deployment, operations);
            checkJobsAndLeaders(outcomes);
            checkLoad(clients);
            checkFaults(deployment, faults.counts(), outcomes);
        }
        String figures = "Seed " + seed + ", " + minutes + " minutes\n\n" + table;
        Files.writeString(DIRECTORY.resolve("figures.md"), figures);
        System.out.println(figures);
        assertThat(failures).as("seed %d, logs in %s", seed, DIRECTORY).isEmpty();
    }

    private void checkHealedCluster(Deployment deployment, Clients clients, Operations operations)
            throws InterruptedException {
        awaitNone(CATCH_UP, operations::ordersWithoutEffect);
        Deployment.log("done with waiting for reminders");
        // The time in which a reminder that fires again would be noticed.
        Thread.sleep(minutes == 0 ? 2_000 : 20_000);
        deployment.awaitAllStarted();
        none("wrong entries on the three nodes", awaitNone(CATCH_UP, clients::wrongEntries));
        none(
                "elections without a holder at the end",
                awaitNone(CATCH_UP, () -> hasLeader(deployment) ? List.of() : List.of("rollup")));
    }

    private static boolean hasLeader(Deployment deployment) {
        return deployment.running().stream().anyMatch(process -> Boolean.parseBoolean(process.ask("leads")));
    }

    /** The new node has nothing but the database, and gets no time to catch up. */
    private void checkNewNode(Deployment deployment, Clients clients) throws IOException {
        // After a kill, the new node waits 20 s for those that are still registered.
        deployment.stopAll(minutes == 0 ? "TERM" : "KILL");
        Host host = deployment.hosts.get(0);
        host.start(true);
        host.process().awaitStart();
        none("wrong entries on a new node, alone and with an empty disk", clients.wrongEntries(host.process()));
        host.process().close();
    }

    private void checkReminders(Clients clients, Operations operations, Outcomes outcomes) {
        Set<String> orders = outcomes.orders();
        orders.addAll(operations.lostOrders);
        Set<String> called = outcomes.called();
        List<String> cancelled = outcomes.cancelledWellBefore();
        none("acknowledged orders that are not in the table", without(clients.committed, orders));
        none("reminders that were lost", operations.ordersWithoutEffect());
        none("reminders with more than one effect", outcomes.repeatedEffects(Halt.REMINDER));
        none("reminders that fired without a committed order", without(called, orders));
        none(
                "reminders that fired though cancelled well before",
                cancelled.stream().filter(called::contains).toList());
        atLeast("committed orders", orders.size(), 100 * minutes);
        atLeast("orders cancelled well before their time", cancelled.size(), 5 * (minutes - 2));
        atLeast("effects of reminders", outcomes.effects(Halt.REMINDER), 50 * minutes);
        row("calls of the listener", outcomes.entries(Kind.CALL).size());
        row("earliest cancellation that came too late, s before the time", seconds(outcomes.longestNoticeInVain()));
    }

    private void checkOperations(Deployment deployment, Operations operations) {
        none(
                "effects without an order",
                without(Outcomes.effectsWithoutOrder(deployment.jdbc), operations.mayFireWithoutOrder));
        none("connections that stayed on a former server", operations.connectionsLeftBehind);
        none("effects of production in staging", operations.leakedToStaging);
        none("entries and effects that were missing without UDP", operations.missingWithoutUdp);
        row("orders undone by restores", operations.lostOrders.size());
        row("effects and cancellations undone under running nodes", operations.mayLackEffect.size());
        for (Operations.Operation operation : Operations.Operation.values()) {
            atLeast(words(operation), operations.counts.getOrDefault(operation, 0), GUARANTEES ? minutes / 30 : 0);
        }
    }

    private void checkJobsAndLeaders(Outcomes outcomes) {
        none("ticks with more than one effect", outcomes.repeatedEffects(Halt.TICK));
        none("overlaps of holders", outcomes.overlappingLeaderships());
        none("overlaps of exclusive runs without a pause", outcomes.overlappingRuns(false));
        row(
                "overlaps of exclusive runs with a paused one",
                outcomes.overlappingRuns(true).size());
        atLeast("effects of ticks", outcomes.effects(Halt.TICK), 10 * minutes);
        atLeast("exclusive runs", outcomes.intervals(Kind.RUN).size(), 2 * minutes);
        atLeast("leaderships", outcomes.intervals(Kind.HELD).size(), Math.max(2, minutes / 2));
        row("longest time without a holder, s", seconds(outcomes.longestTimeWithoutHolder()));
    }

    private void checkLoad(Clients clients) {
        for (String kind : List.of("orders to roll back", "cancellations to roll back", "puts", "removals")) {
            String what = kind + ", acknowledged";
            require(what, clients.counts.getOrDefault(what, 0), 5 * minutes);
        }
        clients.counts.forEach(this::row);
    }

    private void checkFaults(Deployment deployment, Map<Fault, Integer> counts, Outcomes outcomes) {
        int ofEachKind = Math.min(1, minutes / 15);
        for (Fault fault : Fault.values()) {
            atLeast(words(fault), counts.getOrDefault(fault, 0), ofEachKind);
        }
        for (Halt halt : Halt.values()) {
            long halts = outcomes.entries(Kind.HALT).stream()
                    .filter(entry -> entry.subject().equals(halt.name()))
                    .count();
            atLeast("processes that halted after a commit: " + words(halt), halts, ofEachKind);
        }
        atLeast("packets dropped between nodes", deployment.network.dropped(), ofEachKind);
        row("processes", deployment.starts());
        row("starts that failed", deployment.failedStarts());
        none("processes that ended unasked", deployment.crashes);
    }

    private void none(String what, List<String> found) {
        row("**" + what + "**", found.size());
        if (!found.isEmpty()) {
            failures.add(found.size() + " " + what + ": " + found.subList(0, Math.min(5, found.size())));
        }
    }

    private void atLeast(String what, long count, int minimum) {
        row(what, count);
        require(what, count, minimum);
    }

    private void require(String what, long count, int minimum) {
        if (count < minimum) {
            failures.add("too few " + what + ": " + count + " of " + minimum);
        }
    }

    private void row(String what, Object value) {
        table.append("| ").append(what).append(" | ").append(value).append(" |\n");
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.1f", seconds);
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
