package io.barrel.p2p.benchmarks.limits;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The record of what a cluster owes. The parent keeps it, so that it does not depend on any node. */
abstract class Ledger {

    private final Map<NodeProcess, Integer> runs = new ConcurrentHashMap<>();

    /** Notes the run of a job or a reminder. Any thread. */
    void onRun(NodeProcess node, int item, long scheduledFor) {
        runs.merge(node, 1, Integer::sum);
    }

    /** What a node holds, plus what it has run since the latest event began. */
    final int work(NodeProcess node) throws Miss, InterruptedException {
        return node.work() + runs.getOrDefault(node, 0);
    }

    /** Returns when an event should begin. */
    void begin(Event event) throws InterruptedException {
        runs.clear();
    }

    /** Makes the writes of an event through a node that stays. */
    void write(Event event, NodeProcess writer) throws Miss, InterruptedException {}

    /** How many items these nodes lack, or have not run yet. */
    abstract int missing(List<NodeProcess> nodes) throws Miss, InterruptedException;
}
