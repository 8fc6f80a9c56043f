package io.barrel.p2p.spring.boot.jdbc.faults;

import io.barrel.p2p.spring.boot.jdbc.TcpProxy;
import io.barrel.p2p.spring.boot.jdbc.faults.Deployment.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Plays rounds of faults. A round has one fault of a process or of the database server, and two times in three a
 * partition beside it. One of the {@link Operations} follows each third round. The seed decides the sequence, the
 * victims and the lengths, but not what the processes do at that instant.
 */
final class Faults {

    /** The default of {@code barrel.p2p.lease.duration}, in seconds. */
    private static final int LEASE = 15;

    /** Each lasts from {@code shortest} to {@code longest} seconds. */
    enum Fault {
        KILL(0, 12),
        SIGTERM(0, 12),
        PAUSE_SHORTER_THAN_A_LEASE(1, LEASE * 2 / 3),
        PAUSE_LONGER_THAN_A_LEASE(LEASE + 1, LEASE + 15),
        HALT_AFTER_AN_ORDER(3, 12),
        HALT_AFTER_A_CANCELLATION(3, 12),
        HALT_AFTER_A_REMINDER(3, 12),
        HALT_AFTER_A_TICK(3, 12),
        DATABASE_CRASH(0, LEASE + 5),
        NODE_CUT_FROM_NODES(5, LEASE + 15),
        ALL_NODES_CUT_FROM_NODES(5, LEASE + 15),
        ONE_DIRECTION_CUT(5, LEASE + 15),
        NODE_CUT_FROM_EVERYTHING(5, LEASE + 15),
        DATABASE_REFUSES_A_NODE(2, LEASE + 15),
        DATABASE_SILENT_TO_A_NODE(2, LEASE + 15),
        DATABASE_SILENT_TO_ALL(2, LEASE + 15);

        private final int shortest;
        private final int longest;

        Fault(int shortest, int longest) {
            this.shortest = shortest;
            this.longest = longest;
        }

        boolean isPartition() {
            return compareTo(NODE_CUT_FROM_NODES) >= 0;
        }
    }

    private interface Repair {
        void run() throws IOException;
    }

    private record Ongoing(Fault fault, int seconds, Repair repair) {}

    private final Deployment deployment;
    private final Random random;
    private final List<Fault> failures = new ArrayList<>();
    private final List<Fault> partitions = new ArrayList<>();
    private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);

    Faults(Deployment deployment, Random random) {
        this.deployment = deployment;
        this.random = random;
    }

    /**
     * Plays for about that long, and replaces all nodes after each quarter but the last. On a slow machine it goes on
     * until each kind has come once. Leaves everything healed.
     */
    void play(Duration duration, Operations operations) throws Exception {
        int rounds = 0;
        long begin = System.nanoTime();
        List<String> replacements = List.of("KILL", "TERM", "KILL");
        for (int quarter = 0; quarter < 4; quarter++) {
            if (quarter > 0) {
                deployment.replaceAll(replacements.get(quarter - 1));
            }
            do {
                Thread.sleep(2_000 + random.nextInt(8_000));
                round();
                if (++rounds % 3 == 0 && deployment.guarantees) {
                    operations.playNext();
                }
            } while (System.nanoTime() - begin < duration.toNanos() / 4 * (quarter + 1));
        }
        while (counts.size() < Fault.values().length) {
            round();
        }
        while (deployment.guarantees && operations.counts.size() < Operations.Operation.values().length) {
            operations.playNext();
        }
    }

    Map<Fault, Integer> counts() {
        return counts;
    }

    private void round() throws IOException, InterruptedException {
        // Both victims are chosen first: a paused process cannot tell whether it leads.
        Host first = victim();
        Host second = victim();
        List<Ongoing> ongoing = new ArrayList<>();
        if (random.nextInt(3) > 0) {
            ongoing.add(begin(draw(partitions, true), second));
        }
        ongoing.add(begin(draw(failures, false), first));
        long begin = System.nanoTime();
        ongoing.sort(Comparator.comparingInt(Ongoing::seconds));
        for (Ongoing one : ongoing) {
            Thread.sleep(Math.max(0, one.seconds() * 1_000L - (System.nanoTime() - begin) / 1_000_000));
            one.repair().run();
            Deployment.log("  end of " + one.fault());
        }
        deployment.awaitAllStarted();
    }

    private Host victim() {
        Host any = deployment.hosts.get(random.nextInt(Deployment.HOSTS));
        return random.nextBoolean() ? deployment.leaderOr(any) : any;
    }

    /** Draws without replacement, so that no kind comes twice before each has come once. */
    private Fault draw(List<Fault> remaining, boolean partition) {
        if (remaining.isEmpty()) {
            remaining.addAll(List.of(Fault.values()));
            remaining.removeIf(fault -> fault.isPartition() != partition);
            Collections.shuffle(remaining, random);
        }
        return remaining.remove(0);
    }

    private Ongoing begin(Fault fault, Host host) throws IOException {
        int seconds = random.nextInt(fault.shortest, fault.longest + 1);
        Deployment.log(fault + " for " + seconds + " s (if of one node: " + host + ")");
        counts.merge(fault, 1, Integer::sum);
        UdpNetwork network = deployment.network;
        Repair repair = switch (fault) {
            case KILL -> stop(host, "KILL");
            case SIGTERM -> stop(host, "TERM");
            case PAUSE_SHORTER_THAN_A_LEASE, PAUSE_LONGER_THAN_A_LEASE -> host.pause()::run;
            case HALT_AFTER_AN_ORDER -> request(Halt.ORDER);
            case HALT_AFTER_A_CANCELLATION -> request(Halt.CANCELLATION);
            case HALT_AFTER_A_REMINDER -> request(Halt.REMINDER);
            case HALT_AFTER_A_TICK -> request(Halt.TICK);
            case DATABASE_CRASH -> {
                deployment.postgres.stop();
                yield deployment.postgres::restart;
            }
            case NODE_CUT_FROM_NODES -> cutFromNodes(host);
            case ALL_NODES_CUT_FROM_NODES -> network.cut((from, to) -> true)::run;
            case ONE_DIRECTION_CUT -> network.cut((from, to) -> from == host.number)::run;
            case NODE_CUT_FROM_EVERYTHING -> {
                Repair nodes = cutFromNodes(host);
                Repair database = cutFromDatabase(List.of(host), TcpProxy::blackhole);
                yield () -> {
                    nodes.run();
                    database.run();
                };
            }
            case DATABASE_REFUSES_A_NODE -> cutFromDatabase(List.of(host), TcpProxy::refuse);
            case DATABASE_SILENT_TO_A_NODE -> cutFromDatabase(List.of(host), TcpProxy::blackhole);
            case DATABASE_SILENT_TO_ALL -> cutFromDatabase(deployment.hosts, TcpProxy::blackhole);
        };
        return new Ongoing(fault, seconds, repair);
    }

    private Repair stop(Host host, String signal) {
        host.stop(signal);
        boolean empty = random.nextBoolean();
        // A process that stops in order may wait for the end of a partition; the end of the round starts its successor.
        return () -> {
            if (!host.process().isAlive()) {
                host.start(empty);
            }
        };
    }

    private Repair request(Halt halt) throws IOException {
        Path request = Files.createFile(halt.request(deployment.directory));
        return () -> Files.deleteIfExists(request);
    }

    private Repair cutFromNodes(Host host) {
        return deployment.network.cut((from, to) -> from == host.number || to == host.number)::run;
    }

    private static Repair cutFromDatabase(List<Host> hosts, Consumer<TcpProxy> cut) {
        hosts.forEach(host -> cut.accept(host.database));
        return () -> hosts.forEach(host -> host.database.forward());
    }
}
