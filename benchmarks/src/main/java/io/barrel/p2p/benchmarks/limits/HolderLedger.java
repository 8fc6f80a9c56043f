package io.barrel.p2p.benchmarks.limits;

import java.util.Arrays;
import java.util.List;

/** Each item must have exactly one holder. */
final class HolderLedger extends Ledger {

    private final int size;

    HolderLedger(int size) {
        this.size = size;
    }

    @Override
    int missing(List<NodeProcess> nodes) throws Miss, InterruptedException {
        int[] holders = new int[size];
        for (NodeProcess node : nodes) {
            node.inventory().stream().forEach(item -> holders[item]++);
        }
        return (int) Arrays.stream(holders).filter(count -> count != 1).count();
    }
}
