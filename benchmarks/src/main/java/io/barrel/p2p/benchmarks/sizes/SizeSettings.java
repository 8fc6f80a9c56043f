package io.barrel.p2p.benchmarks.sizes;

import java.time.Duration;
import java.util.List;

/**
 * How to measure a cluster.
 *
 * @param startGap the pause after the start of each node while the cluster forms
 * @param repetitions how many single nodes join and leave
 * @param aftermath for how long an event is measured after the cluster has settled
 * @param timeout how long the cluster may take to settle
 * @param options the JVM options of the processes
 */
record SizeSettings(Duration startGap, int repetitions, Duration aftermath, Duration timeout, List<String> options) {

    private static final String OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseParallelGC -Xms1g -Xmx2g";

    static SizeSettings ofSystem() {
        return new SizeSettings(
                Duration.ofMillis(Integer.getInteger("bench.gap", 500)),
                Integer.getInteger("bench.rounds", 5),
                Duration.ofSeconds(5),
                Duration.ofSeconds(Integer.getInteger("bench.timeout", 300)),
                List.of((OPTIONS + " " + System.getProperty("bench.options", "")).split(" +")));
    }
}
