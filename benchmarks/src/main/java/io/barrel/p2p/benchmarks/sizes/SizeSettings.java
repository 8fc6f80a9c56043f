package io.barrel.p2p.benchmarks.sizes;

import java.time.Duration;
import java.util.List;

/**
 * How to measure a cluster.
 *
 * @param repetitions how many single nodes join and leave
 * @param aftermath for how long an event is measured after the cluster has settled
 * @param timeout how long the cluster may take to settle
 * @param options the JVM options of the processes
 */
record SizeSettings(int repetitions, Duration aftermath, Duration timeout, List<String> options) {

    static SizeSettings ofSystem() {
        return new SizeSettings(
                Integer.getInteger("bench.rounds", 5),
                Duration.ofSeconds(5),
                Duration.ofSeconds(Integer.getInteger("bench.timeout", 120)),
                List.of(System.getProperty("bench.options", "-XX:TieredStopAtLevel=1 -XX:+UseParallelGC -Xms1g -Xmx2g")
                        .split(" ")));
    }
}
