package io.barrel.p2p.spring.boot.jdbc.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.jdbc.faults.Deployment.Host;
import io.barrel.p2p.spring.boot.jdbc.faults.Faults.Fault;
import io.barrel.p2p.spring.boot.jdbc.faults.Journal.Kind;
import io.barrel.p2p.spring.boot.jdbc.process.ApplicationProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.util.FileSystemUtils;

/**
 * Puts three processes of {@link Shop} and their PostgreSQL through {@link Faults}, and prints the first table of
 * docs/evidence/database.md. {@code -Dfaults.minutes} sets the duration. A measurement of half an hour, which the build does not run.
 */
@EnabledOnOs(OS.LINUX)
class DatabaseFaults {

    private static final Path DIRECTORY = Path.of("target", "database-faults").toAbsolutePath();
    private static final int MINUTES = Integer.getInteger("faults.minutes", 30);
    private static final boolean GUARANTEES = Boolean.parseBoolean(System.getProperty("faults.guarantees", "true"));

    /** How long the healed cluster may take to catch up. Without the guarantees, it waits for what is lost. */
    private static final Duration CATCH_UP = GUARANTEES ? Duration.ofMinutes(5) : Duration.ofSeconds(20);

    /** The time after that in which a reminder that fires again would be noticed. */
    private static final Duration QUIET = Duration.ofSeconds(20);

    private final long seed = Long.getLong("faults.seed", new Random().nextInt(1_000_000));
    private final StringBuilder table = new StringBuilder("| What | Count |\n|---|---|\n");
    private final List<String> failures = new ArrayList<>();

    @Test
    void guaranteesHold() throws Exception {
        FileSystemUtils.deleteRecursively(DIRECTORY);
        Deployment.log("seed " + seed);
        try (Deployment deployment = new Deployment(Files.createDirectories(DIRECTORY), GUARANTEES)) {
            for (Host host : deployment.hosts) {
                host.start(true);
            }
            deployment.hosts.forEach(host -> host.process().awaitStart());
            Clients clients = new Clients(deployment, new Random(~seed), Duration.ofMinutes(MINUTES));
            Faults faults = new Faults(deployment, new Random(seed));
            faults.play(Duration.ofMinutes(MINUTES));
            clients.stop();

            Deployment.log("healed");
            checkHealedCluster(deployment, clients);
            checkNewNode(deployment, clients);
            Outcomes outcomes = new Outcomes(deployment);
            checkReminders(deployment, clients, outcomes);
            checkJobsAndLeaders(outcomes);
            checkLoad(clients);
            checkFaults(deployment, faults.counts(), outcomes);
        }
        String figures = "Seed " + seed + ", " + MINUTES + " minutes\n\n" + table;
        Files.writeString(DIRECTORY.resolve("figures.md"), figures);
        System.out.println(figures);
        assertThat(failures).as("seed %d, logs in %s", seed, DIRECTORY).isEmpty();
    }

    private void checkHealedCluster(Deployment deployment, Clients clients) throws InterruptedException {
        long deadline = System.nanoTime() + CATCH_UP.toNanos();
        awaitNone(deadline, () -> Outcomes.ordersWithoutEffect(deployment.jdbc));
        Deployment.log("done with waiting for reminders");
        Thread.sleep(QUIET.toMillis());
        deployment.awaitAllStarted();
        Supplier<List<String>> wrong = () -> deployment.running().stream()
                .flatMap(process -> clients.wrongEntries(process).stream())
                .toList();
        none("wrong entries on the three nodes", awaitNone(deadline, wrong));
        List<ApplicationProcess> leaders = deployment.running().stream()
                .filter(process -> Boolean.parseBoolean(process.ask("leads")))
                .toList();
        atLeast("holders at the end", leaders.size(), 1);
    }

    /** Returns what remains at the deadline, so that the other checks are made too. */
    private static List<String> awaitNone(long deadline, Supplier<List<String>> query) throws InterruptedException {
        List<String> remaining = query.get();
        while (!remaining.isEmpty() && System.nanoTime() - deadline < 0) {
            Thread.sleep(1_000);
            remaining = query.get();
        }
        return remaining;
    }

    /** The new node has nothing but the database, and gets no time to catch up. */
    private void checkNewNode(Deployment deployment, Clients clients) throws IOException {
        deployment.hosts.forEach(host -> host.stop("KILL"));
        deployment.hosts.forEach(host -> host.process().awaitExit());
        Host host = deployment.hosts.get(0);
        host.start(true);
        host.process().awaitStart();
        none("wrong entries on a new node, alone and with an empty disk", clients.wrongEntries(host.process()));
        host.process().close();
    }

    private void checkReminders(Deployment deployment, Clients clients, Outcomes outcomes) {
        Set<String> orders = outcomes.orders();
        Set<String> called = outcomes.called();
        List<String> cancelled = outcomes.cancelledWellBefore();
        none("acknowledged orders that are not in the table", without(clients.committed, orders));
        none("reminders that were lost", Outcomes.ordersWithoutEffect(deployment.jdbc));
        none("reminders with more than one effect", outcomes.repeatedEffects(Halt.REMINDER));
        none("reminders that fired without a committed order", without(called, orders));
        none(
                "reminders that fired though cancelled well before",
                cancelled.stream().filter(called::contains).toList());
        atLeast("committed orders", orders.size(), 100 * MINUTES);
        atLeast("orders cancelled well before their time", cancelled.size(), 5 * (MINUTES - 2));
        atLeast("effects of reminders", outcomes.effects(Halt.REMINDER), 50 * MINUTES);
        row("calls of the listener", outcomes.entries(Kind.CALL).size());
        row("earliest cancellation that came too late, s before the time", seconds(outcomes.longestNoticeInVain()));
    }

    private void checkJobsAndLeaders(Outcomes outcomes) {
        none("ticks with more than one effect", outcomes.repeatedEffects(Halt.TICK));
        none("overlaps of holders", outcomes.overlappingLeaderships());
        none("overlaps of exclusive runs without a pause", outcomes.overlappingRuns(false));
        row(
                "overlaps of exclusive runs with a paused one",
                outcomes.overlappingRuns(true).size());
        atLeast("effects of ticks", outcomes.effects(Halt.TICK), 10 * MINUTES);
        atLeast("exclusive runs", outcomes.intervals(Kind.RUN).size(), 2 * MINUTES);
        atLeast("leaderships", outcomes.intervals(Kind.HELD).size(), Math.max(2, MINUTES / 2));
        row("longest time without a holder, s", seconds(outcomes.longestTimeWithoutHolder()));
    }

    private void checkLoad(Clients clients) {
        for (String kind : List.of("orders to roll back", "cancellations to roll back", "puts", "removals")) {
            String what = kind + ", acknowledged";
            require(what, clients.counts.getOrDefault(what, 0), 5 * MINUTES);
        }
        clients.counts.forEach(this::row);
    }

    private void checkFaults(Deployment deployment, Map<Fault, Integer> counts, Outcomes outcomes) {
        int ofEachKind = MINUTES / 15;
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

    private static List<String> without(Collection<String> all, Set<String> excluded) {
        return all.stream().filter(one -> !excluded.contains(one)).toList();
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.1f", seconds);
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
