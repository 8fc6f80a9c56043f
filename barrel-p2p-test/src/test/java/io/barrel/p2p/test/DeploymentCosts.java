package io.barrel.p2p.test;

import io.barrel.p2p.internal.state.map.MapsReplica;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** Checks what a {@link Deployment} costs, by counts that depend only on the seed. */
final class DeploymentCosts {

    /** A live entry takes less heap than this, besides its key and value. */
    private static final int ENTRY_BYTES = 900;

    /** A node at rest compares only root digests, which takes less than this in a second. */
    private static final int REST_BYTES = 100;

    private final SimCluster cluster;
    private final AcknowledgedHistory record;

    DeploymentCosts(SimCluster cluster, AcknowledgedHistory record) {
        this.cluster = cluster;
        this.record = record;
    }

    /** How many bytes of these kinds all nodes send during a step. */
    long bytesSent(Predicate<SimProtocols.Kind> kinds, Runnable step) {
        SimProtocols protocols = cluster.protocols();
        protocols.measure(true);
        step.run();
        long bytes = Arrays.stream(SimProtocols.Kind.values())
                .filter(kinds)
                .mapToLong(protocols::bytes)
                .sum();
        protocols.measure(false);
        return bytes;
    }

    /** Checks the traffic during a step in which nothing changes, except for the views, whose size is bounded. */
    List<Violation> checkRest(Runnable rest) {
        long begun = cluster.now();
        long bytes = bytesSent(kind -> kind != SimProtocols.Kind.MEMBERSHIP, rest);
        long rate = bytes
                * 1_000
                / (cluster.now() - begun)
                / Math.max(1, cluster.up().size());
        return rate <= REST_BYTES
                ? List.of()
                : List.of(new Violation(Violation.Kind.NEVER_QUIET, "each node sends " + rate + " B/s"));
    }

    /** Checks that a node counts heap only for entries it shows, and for values that expired after that time. */
    List<Violation> checkHeap(DeployedNode node, long expiredBefore) {
        long needed = 0;
        for (RecordedChange write : record.changes()) {
            if (write.value != null
                    && (write.lasts == null
                            ? write.value.equals(node.application().read(write.key))
                            : write.endsAt + Math.abs(write.believedAhead) >= expiredBefore)) {
                needed += ENTRY_BYTES + 2L * write.key.name().length() + write.value.length();
            }
        }
        long used = cluster.protocols()
                .machine(node.index)
                .state(MapsReplica.NAME, MapsReplica.class)
                .sync()
                .memory()
                .used();
        return used <= needed
                ? List.of()
                : List.of(new Violation(
                        Violation.Kind.HEAP_KEPT, node + " counts " + used + " B and needs at most " + needed));
    }
}
