package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Pair;
import io.barrel.p2p.benchmarks.Samples;
import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.WorkDirectory;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Measures clusters of ten processes on loopback, with each system in turn (benchmarks/README.md). Each round starts new ones: all at once, then they broadcast, then
 * they rest, and then one is killed.
 */
public final class TenNodes {

    private static final int MEMBERS = Integer.getInteger("bench.members", 10);

    /** Ten processes on few processors: none may take the others' time to compile well, and none needs much. */
    private static final List<String> OPTIONS = List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private static final Duration SETTLING = Duration.ofSeconds(3);
    private static final Duration REST = Duration.ofSeconds(8);
    private static final Duration BETWEEN_BROADCASTS = Duration.ofMillis(20);
    private static final Duration BETWEEN_FIRST_BROADCASTS = Duration.ofMillis(2);

    /** They do not count: after so many, the code of each member is compiled. */
    private static final int FIRST_BROADCASTS = 1_000;

    private static final int BROADCASTS = 200;

    private static final double PERCENT = 100;
    private static final double SECOND = 1e9;
    private static final double MILLI = 1e6;
    private static final double MEGABYTE = 1e6;

    private static final List<Figure> FIGURES = List.of(
            new Figure("All started at once, until each knows all", "s"),
            new Figure("At rest, processor time of a member", "% of one"),
            new Figure("At rest, memory of a member", "MB"),
            new Figure("Broadcast of 64 B to the last, p50", "ms"),
            new Figure("Broadcast of 64 B to the last, p99", "ms"),
            new Figure("One killed, until the last suspects it", "s"),
            new Figure("One killed, until no member has it", "s"));

    private TenNodes() {}

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Settings settings = Settings.ofSystem();
        List<Contender> order = new ArrayList<>(Contender.chosen().stream()
                .filter(contender -> contender.clusters().isPresent())
                .toList());
        Results results = new Results(List.copyOf(order));
        for (int round = 0; round < settings.rounds(); round++) {
            for (Contender contender : order) {
                try {
                    results.add(contender, FIGURES, run(contender, settings));
                } catch (IOException | RuntimeException e) {
                    results.fail(contender, e);
                }
            }
            Collections.rotate(order, -1);
            results.write(settings.output(), Pair.heading((round + 1) + " rounds of " + MEMBERS + " processes"));
        }
        System.out.println(Files.readString(settings.output()));
    }

    private static double[] run(Contender contender, Settings settings) throws IOException, GeneralSecurityException {
        try (WorkDirectory work = WorkDirectory.create();
                Children children =
                        new Children(work.path(), settings.output().resolveSibling("others.log"), OPTIONS)) {
            Keys.in(work.path()).create();
            long begun = System.nanoTime();
            List<Child> members = start(contender, children);
            long formed = last(ask(members, "members " + MEMBERS), 0);
            pass(SETTLING);
            int warmUp = (int) Math.ceil(Settings.share() * FIRST_BROADCASTS);
            int measured = (int) Math.ceil(Settings.share() * BROADCASTS);
            broadcast(members, 0, warmUp, BETWEEN_FIRST_BROADCASTS);
            Samples broadcasts = broadcast(members, warmUp, warmUp + measured, BETWEEN_BROADCASTS);
            ask(members, "rest");
            pass(SETTLING);
            double processor = processorAtRest(members);
            double memory = memory(members);
            long killed = System.nanoTime();
            members.remove(MEMBERS / 2).close();
            List<String[]> lost = ask(members, "lost " + (MEMBERS - 1));
            return new double[] {
                (formed - begun) / SECOND,
                processor,
                memory,
                broadcasts.percentile(0.5) / MILLI,
                broadcasts.percentile(0.99) / MILLI,
                (last(lost, 0) - killed) / SECOND,
                (last(lost, 1) - killed) / SECOND
            };
        }
    }

    private static List<Child> start(Contender contender, Children children) throws IOException {
        List<String> ports =
                Place.freePorts(MEMBERS).stream().map(String::valueOf).toList();
        List<Child> members = new ArrayList<>();
        for (String port : ports) {
            members.add(children.start(
                    contender,
                    MemberRole.KIND,
                    Stream.concat(Stream.of(port), ports.stream()).toList()));
        }
        return members;
    }

    /** Asks all at once, and returns the words of their answers. */
    private static List<String[]> ask(List<Child> members, String request) {
        members.forEach(member -> member.tell(request));
        return members.stream().map(member -> member.hear().split(" ", -1)).toList();
    }

    /** The latest of the times that stand in that place of the answers. */
    private static long last(List<String[]> answers, int place) {
        return answers.stream()
                .mapToLong(answer -> Long.parseLong(answer[place]))
                .max()
                .orElseThrow();
    }

    private static double processorAtRest(List<Child> members) {
        long begun = System.nanoTime();
        long before = processorNanos(members);
        pass(Duration.ofNanos(Math.round(Settings.share() * REST.toNanos())));
        return PERCENT * (processorNanos(members) - before) / (System.nanoTime() - begun) / members.size();
    }

    private static long processorNanos(List<Child> members) {
        return members.stream()
                .mapToLong(member -> member.processorTime().toNanos())
                .sum();
    }

    private static double memory(List<Child> members) throws IOException {
        long bytes = 0;
        for (Child member : members) {
            bytes += member.memory();
        }
        return bytes / MEGABYTE / members.size();
    }

    /** Members take turns. Returns how long each broadcast took to the last of the others. */
    private static Samples broadcast(List<Child> members, int first, int end, Duration between) {
        List<Long> begun = new ArrayList<>();
        for (int number = first; number < end; number++) {
            begun.add(Long.valueOf(members.get(number % members.size()).ask("publish " + number)));
            pass(between);
        }
        List<String[]> heard = ask(members, "heard " + first + " " + end);
        Samples samples = new Samples();
        for (int i = 0; i < begun.size(); i++) {
            samples.add(last(heard, i) - begun.get(i));
        }
        return samples;
    }

    private static void pass(Duration time) {
        LockSupport.parkNanos(time.toNanos());
    }
}
