package io.barrel.p2p.test;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the nodes of a cluster to which something happens. Reads as part of a sentence:
 * {@code cluster.crash(half())}.
 */
@FunctionalInterface
public interface NodeSelector {

    /** The indexes of the chosen nodes. */
    List<Integer> of(SimCluster cluster);

    /** Node 0. */
    static NodeSelector first() {
        return node(0);
    }

    /** These nodes. */
    static NodeSelector node(int... indexes) {
        List<Integer> chosen = IntStream.of(indexes).boxed().toList();
        return cluster -> chosen;
    }

    /** All nodes, up or not. */
    static NodeSelector all() {
        return cluster -> IntStream.range(0, cluster.size()).boxed().toList();
    }

    /** Half of the nodes that are up, at random. */
    static NodeSelector half() {
        return cluster -> cluster.anyUp(cluster.up().size() / 2);
    }

    /** That many random nodes of those that are up. */
    static NodeSelector any(int count) {
        return cluster -> cluster.anyUp(count);
    }

    /**
     * A random share of the nodes that are up.
     *
     * @param fraction from 0 to 1
     */
    static NodeSelector fraction(double fraction) {
        return cluster -> cluster.anyUp((int) Math.round(fraction * cluster.up().size()));
    }

    /** The nodes from one index to another, the latter excluded. */
    static NodeSelector range(int from, int to) {
        return cluster -> IntStream.range(from, to).boxed().toList();
    }

    /** The nodes of a zone of the cluster's {@link Latency}. */
    static NodeSelector zone(int zone) {
        return cluster -> IntStream.range(0, cluster.size())
                .filter(index -> cluster.zone(index) == zone)
                .boxed()
                .toList();
    }

    /** The nodes that are not up. */
    static NodeSelector down() {
        return cluster -> IntStream.range(0, cluster.size())
                .filter(index -> !cluster.isUp(index))
                .boxed()
                .toList();
    }
}
