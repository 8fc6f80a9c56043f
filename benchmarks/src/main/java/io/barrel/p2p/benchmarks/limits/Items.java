package io.barrel.p2p.benchmarks.limits;

import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The numbered items of one {@link Kind}, as the application on a node uses them. */
interface Items {

    /** Writes an item. The stage completes when the node acknowledges it. */
    default CompletionStage<?> write(int item) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("These items are only declared"));
    }

    /** The items that this node has now. */
    BitSet inventory();

    /** How much this node holds, apart from the runs that it has reported. */
    default int work() {
        return 0;
    }

    /** The items below a number that pass a test. */
    static BitSet matching(int size, IntPredicate test) {
        return IntStream.range(0, size).filter(test).collect(BitSet::new, BitSet::set, BitSet::or);
    }
}
