package io.barrel.p2p.benchmarks.limits;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Each acknowledged write must be on every node, unless it is a reminder that has fired. */
final class WriteLedger extends Ledger {

    private final BitSet acknowledged = new BitSet();
    private final Set<Integer> fired = ConcurrentHashMap.newKeySet();
    private final int count;
    private int next;
    private final boolean atEachEvent;

    private WriteLedger(int count, boolean atEachEvent) {
        this.count = count;
        this.atEachEvent = atEachEvent;
    }

    static Ledger atStart(int count) {
        return new WriteLedger(count, false);
    }

    static Ledger atEachEvent(int count) {
        return new WriteLedger(count, true);
    }

    @Override
    void onRun(NodeProcess node, int item, long scheduledFor) {
        super.onRun(node, item, scheduledFor);
        fired.add(item);
    }

    @Override
    void write(Event event, NodeProcess writer) throws Miss, InterruptedException {
        if (atEachEvent || event == Event.START) {
            int first = next;
            next += count;
            BitSet written = writer.write(first, first + count);
            acknowledged.or(written);
            if (written.cardinality() < count) {
                throw new Miss("only " + written.cardinality() + " of " + count + " writes were acknowledged");
            }
        }
    }

    @Override
    int missing(List<NodeProcess> nodes) throws Miss, InterruptedException {
        BitSet everywhere = (BitSet) acknowledged.clone();
        for (NodeProcess node : nodes) {
            everywhere.and(node.inventory());
        }
        return (int) acknowledged.stream()
                .filter(item -> !everywhere.get(item) && !fired.contains(item))
                .count();
    }
}
