package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.leader.Candidacy;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Elections in which each node is a candidate. */
final class ElectionItems implements Items {

    private final List<Candidacy> candidacies;

    ElectionItems(BarrelP2p node, int size) {
        this.candidacies = IntStream.range(0, size)
                .mapToObj(i -> node.leaders().campaign("election-" + i))
                .toList();
    }

    /** The elections that this node leads. */
    @Override
    public BitSet inventory() {
        return Items.matching(
                candidacies.size(), item -> candidacies.get(item).leadership().isPresent());
    }

    @Override
    public int work() {
        return inventory().cardinality();
    }
}
