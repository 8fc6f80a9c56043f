package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

/** Assertions on the final overlay of a simulated cluster. */
final class SimOverlayAssertions {

    private SimOverlayAssertions() {}

    /** One symmetric overlay of all that take part, with views within their bounds. */
    static void assertSound(SimCluster cluster, int takingPart) {
        assertThat(cluster.components()).as(cluster::summary).containsExactly(takingPart);
        assertThat(cluster.lastingOneWayEdges()).as(cluster::summary).isEmpty();
        assertThat(cluster.activeSizes().getMin()).as(cluster::summary).isPositive();
        assertThat(cluster.activeSizes().getMax()).as(cluster::summary).isLessThanOrEqualTo(5);
    }
}
