package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Kills and restarts members: in turn the leader, and the one that runs the job or, without a job, a follower. */
final class Failover {

    private static final int KILLS = Integer.getInteger("bench.kills", 4);

    /** A kill comes after one to two times this, so that it has no fixed phase to the timers of the members. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Figure SUSPECTED = new Figure("Killed, until all suspect it", "s");
    private static final Figure GONE = new Figure("Killed, until it is gone on all", "s");
    private static final Figure LEADER = new Figure("Killed, until all know a new leader", "s");
    private static final Figure JOB = new Figure("Killed, until its job runs elsewhere", "s");

    private final RunningCluster cluster;
    private final Results.Column results;

    Failover(RunningCluster cluster, Results.Column results) {
        this.cluster = cluster;
        this.results = results;
    }

    void measure() throws IOException {
        cluster.ask("campaign");
        for (int kill = 1; kill <= KILLS; kill++) {
            int leader = leader();
            int worker = cluster.system().hasJobs() ? worker() : (leader + cluster.size() / 2) % cluster.size();
            int victim = kill % 2 == 1 ? leader : worker;
            Await.pass(PAUSE.plusNanos(ThreadLocalRandom.current().nextLong(PAUSE.toNanos())));
            kill(victim);
            cluster.start(victim).ask("campaign");
            cluster.awaitAll();
        }
    }

    private void kill(int number) {
        boolean led = leader() == number;
        boolean worked = cluster.ask("job").get(number)[0] != 0;
        Child victim = cluster.remove(number);
        cluster.tell("lost " + cluster.size() + " " + RunningCluster.port(number));
        long killed = System.nanoTime();
        victim.close();
        List<long[]> lost = cluster.hear();
        results.add(SUSPECTED, Results.seconds(killed, RunningCluster.last(lost, 0)));
        results.add(GONE, Results.seconds(killed, RunningCluster.last(lost, 1)));
        if (led) {
            results.add(LEADER, Results.seconds(killed, RunningCluster.last(lost, 2)));
        }
        if (worked) {
            Await.each(() -> jobBegun() > killed);
            results.add(JOB, Results.seconds(killed, jobBegun()));
        }
    }

    /** Waits until all agree. */
    private int leader() {
        Await.until(
                () -> (int) cluster.ask("leader").stream()
                        .map(port -> port[0])
                        .distinct()
                        .count(),
                1);
        long port = cluster.ask("leader").get(0)[0];
        return find(number -> RunningCluster.port(number) == port);
    }

    /** Waits until the job runs. */
    private int worker() {
        Await.each(() -> jobBegun() != 0);
        List<long[]> begun = cluster.ask("job");
        return find(number -> begun.get(number)[0] != 0);
    }

    private long jobBegun() {
        return RunningCluster.last(cluster.ask("job"), 0);
    }

    private int find(IntPredicate wanted) {
        return IntStream.range(0, cluster.size()).filter(wanted).findFirst().orElseThrow();
    }
}
