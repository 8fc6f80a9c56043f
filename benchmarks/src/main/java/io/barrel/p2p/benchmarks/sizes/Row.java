package io.barrel.p2p.benchmarks.sizes;

import java.util.Locale;

/**
 * What one event did to a cluster.
 *
 * @param settledSeconds from the end of its cause until the cluster had settled; infinite if it did not in time
 * @param usage what it cost; for an event after the rest, beyond what rest costs in the same time
 * @param suspected how many live nodes were suspected
 * @param markedDead how many live nodes were marked dead
 * @param lacking how many nodes lacked an acknowledged entry at the end
 */
record Row(int nodes, String event, double settledSeconds, Usage usage, int suspected, int markedDead, long lacking) {

    static final String HEADER = """
            | Nodes | Event | Settled, s | CPU s | Handshakes | Suspected | Marked dead | Lacking entries |
            |---|---|---|---|---|---|---|---|
            """;

    boolean isSettled() {
        return Double.isFinite(settledSeconds);
    }

    String text() {
        return String.format(
                Locale.ROOT,
                "| %d | %s | %s | %.2f | %.0f | %d | %d | %d |%n",
                nodes,
                event,
                isSettled() ? String.format(Locale.ROOT, "%.1f", settledSeconds) : "missed",
                usage.cpuSeconds(),
                usage.handshakes(),
                suspected,
                markedDead,
                lacking);
    }
}
