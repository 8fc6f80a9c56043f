package io.barrel.p2p.test.overload;

import java.time.Duration;
import java.util.Map;

/**
 * What an event did to a cluster.
 *
 * @param settledSeconds from the end of the event until the cluster had settled; infinite if it did not in time
 * @param suspected how many live nodes another live node has suspected
 * @param markedDead how many of them it has marked dead
 * @param missingEntries how many acknowledged entries some live node lacks at the end
 * @param cpuSeconds the CPU time of all nodes
 */
record Outcome(
        double settledSeconds,
        int suspected,
        int markedDead,
        long missingEntries,
        double cpuSeconds,
        long datagrams,
        Map<DialCause, Integer> dials) {

    /** A cluster counts as settled only if it stays so for this long. */
    static final long CALM_MILLIS = 3_000;

    /** Lets an event happen, and then time pass until the cluster has settled or the limit is reached. */
    static Outcome of(ThrottledCluster cluster, Runnable event, Duration limit) {
        cluster.resetRecord();
        double cpuBefore = cluster.cpuSeconds();
        long datagramsBefore = cluster.datagrams();
        event.run();
        long ended = cluster.now();
        long settledAt = ended;
        boolean settled = false;
        while (!settled && cluster.await(cluster::isSettled, limit.minusMillis(cluster.now() - ended))) {
            settledAt = cluster.now();
            settled = !cluster.await(() -> !cluster.isSettled(), Duration.ofMillis(CALM_MILLIS));
        }
        return new Outcome(
                settled ? (settledAt - ended) / 1e3 : Double.POSITIVE_INFINITY,
                cluster.suspected(),
                cluster.markedDead(),
                cluster.missingEntries(),
                cluster.cpuSeconds() - cpuBefore,
                cluster.datagrams() - datagramsBefore,
                cluster.dials());
    }

    boolean isSettled() {
        return Double.isFinite(settledSeconds);
    }

    int dials(DialCause cause) {
        return dials.getOrDefault(cause, 0);
    }
}
