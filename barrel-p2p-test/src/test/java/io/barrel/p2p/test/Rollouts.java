package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.management.ThreadMXBean;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.client.lock.Lease;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Three replicas with a job, reminders, locks, shards and a map. Two are replaced in turn by pods with new names and
 * empty disks; every tenth crashes. The third stays, so that it collects whatever the others leave behind.
 */
public final class Rollouts implements AutoCloseable {

    /** How many pods a round replaces. */
    public static final int PODS = 10;

    /** The length of a round: a hundredth of a day. */
    public static final Duration ROUND = Duration.ofSeconds(864);

    private static final Duration REPLACEMENT = Duration.ofSeconds(30);
    private static final Duration REST = Duration.ofMinutes(5);

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Path directory;
    private final InMemoryCluster cluster;
    private final Map<Integer, Fence> fences = new HashMap<>();
    private final List<Fence> staleFences = new ArrayList<>();
    private int replaced;
    private int reminded;
    private int jobRuns;

    /**
     * What a round has cost all nodes together.
     *
     * @param cpuNanos processor time for one replacement
     * @param allocated bytes allocated for one replacement
     * @param sent bytes sent for one replacement
     * @param sentAtRest bytes sent in a minute without requests
     */
    public record Round(long cpuNanos, long allocated, long sent, long sentAtRest) {}

    /** Starts the replicas; the one that stays has that data directory. */
    public Rollouts(Path directory) {
        this.directory = directory;
        cluster = TestCluster.builder(3)
                .seed(1)
                .configure((node, index) -> {
                    if (index == 0) {
                        node.dataDir(directory);
                    }
                })
                .inMemory();
        cluster.nodes().forEach(node -> deploy(node.p2p()));
        cluster.advance(REPLACEMENT);
        for (int i = 0; i < 100; i++) {
            map(cluster.node(0))
                    .put("setting-" + i, "x".repeat(100))
                    .toCompletableFuture()
                    .join();
        }
    }

    private void deploy(BarrelP2p node) {
        node.reminders().handle("mail", occurrence -> reminded++);
        node.schedules().schedule("report", Recurrence.every(Duration.ofHours(1)), occurrence -> jobRuns++);
        node.shards().join("orders", ShardOptions.builder().partitions(16).build(), new ShardListener() {
            @Override
            public void acquired(int partition, Fence fence) {
                Fence last = fences.put(partition, fence);
                if (last != null && last.compareTo(fence) >= 0) {
                    staleFences.add(fence);
                }
            }

            @Override
            public void releasing(int partition) {}

            @Override
            public void lost(int partition) {}
        });
    }

    private static ReplicatedMap<String, String> map(TestNode node) {
        return node.p2p().maps().map("shop", MapFormat.TEXT, MapFormat.TEXT);
    }

    /** Rests, replaces ten pods, and lets the rest of a period pass. The test kit skips idle time of over an hour. */
    public Round round(Duration period) {
        Duration end = cluster.now().plus(period);
        long beforeRest = sent();
        cluster.advance(REST);
        long sent = sent();
        long cpu = THREADS.getCurrentThreadCpuTime();
        long allocated = THREADS.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < PODS; i++) {
            replace(i);
        }
        Round round = new Round(
                (THREADS.getCurrentThreadCpuTime() - cpu) / PODS,
                (THREADS.getCurrentThreadAllocatedBytes() - allocated) / PODS,
                (sent() - sent) / PODS,
                (sent - beforeRest) / REST.toMinutes());
        cluster.advance(end.minus(cluster.now()));
        assertThat(reminded).as("reminders fired").isEqualTo(replaced);
        assertThat(jobRuns)
                .as("runs of the job")
                .isGreaterThanOrEqualTo((int) cluster.now().toHours() - 1);
        assertThat(fences).isNotEmpty();
        assertThat(staleFences).isEmpty();
        return round;
    }

    private void replace(int index) {
        Duration end = cluster.now().plus(REPLACEMENT);
        TestNode pod = cluster.add();
        deploy(pod.p2p());
        cluster.advance(Duration.ofSeconds(7));
        serve(pod);
        TestNode old = cluster.node(1);
        if (index == 0) {
            cluster.crash(old);
        } else {
            cluster.advanceUntil(old.p2p().retire().toCompletableFuture()::isDone, REPLACEMENT);
        }
        cluster.remove(old);
        cluster.advance(end.minus(cluster.now()));
        replaced++;
    }

    /** The names are new each day, so that tombstones accumulate until their retention ends. */
    private void serve(TestNode pod) {
        String name = "day-" + cluster.now().toDays();
        assertThat(map(pod).get("replaced").orElse("0")).isEqualTo(String.valueOf(replaced));
        map(pod).put("replaced", String.valueOf(replaced + 1))
                .toCompletableFuture()
                .join();
        map(pod).put(name, "session", Duration.ofMinutes(1))
                .toCompletableFuture()
                .join();
        pod.p2p()
                .reminders()
                .schedule("mail", name, Reminder.in(Duration.ofSeconds(15)))
                .toCompletableFuture()
                .join();
        Lease lock = pod.p2p().shedLocks().acquire(name, REPLACEMENT, Duration.ZERO, null);
        assertThat(lock.granted().join()).isEqualTo(Lease.Result.DONE);
        assertThat(lock.release().join()).isEqualTo(Lease.Result.DONE);
    }

    private long sent() {
        return cluster.memoryNetwork().bytesSent();
    }

    /** The live heap of this JVM in bytes, without the events that the test kit has recorded. */
    public long heap() {
        cluster.log.clear();
        // This call empties the JDK's cache of the last 750 certificates.
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> CertificateFactory.getInstance("X.509").generateCertificate(null));
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** The bytes in the files and the stored entries of the replica that stays. */
    public long disk() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                            .mapToLong(file -> file.toFile().length())
                            .sum()
                    + cluster.node(0).p2p().store().bytes();
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
