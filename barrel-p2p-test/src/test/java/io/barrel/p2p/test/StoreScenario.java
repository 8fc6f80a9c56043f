package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.all;

import io.barrel.p2p.map.ReplicatedMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A scenario of full nodes whose disks are full now and then. What a node has acknowledged to its application as
 * stored is there whenever that node runs, also after a restart, and in the end on all nodes.
 */
final class StoreScenario extends FaultScenario {

    private static final String MAP = "ledger";

    private final Map<Integer, Set<String>> stored = new TreeMap<>();
    private final Set<String> removed = new TreeSet<>();
    private final List<String> losses = new ArrayList<>();
    private int written;

    StoreScenario(long seed) {
        super(seed, cluster -> cluster.fullStack(SimSettings.DEFAULT));
    }

    private ReplicatedMap<String, String> map(int node) {
        return SimMaps.map(cluster(), node, MAP);
    }

    @Override
    void step() {
        if (random().nextBoolean()) {
            super.step();
        } else {
            int one = random().nextInt(size());
            int what = 100 + random().nextInt(8);
            addToTrace(what, one, 0);
            switch (what) {
                case 100 -> cluster().protocols().disk(one).failures(random().nextInt(3) * 0.5);
                case 101 -> cluster().crash(all()).settle(Duration.ofSeconds(1)).start(all());
                case 102 -> remove(one);
                default -> write(one);
            }
        }
        check();
    }

    /** No key is written twice, so that each value stays until it is removed. */
    private void write(int node) {
        if (cluster().isUp(node)) {
            String key = "key-" + written++;
            map(node)
                    .put(key, "of " + node)
                    .thenRun(() -> stored.computeIfAbsent(node, index -> new TreeSet<>())
                            .add(key));
        }
    }

    private void remove(int node) {
        if (cluster().isUp(node)) {
            map(node).snapshot().keySet().stream().sorted().findFirst().ifPresent(key -> {
                removed.add(key);
                map(node).remove(key);
            });
        }
    }

    private void check() {
        cluster().up().forEach(node -> expect(node, stored.getOrDefault(node, Set.of())));
    }

    private void expect(int node, Set<String> keys) {
        Set<String> missing = new TreeSet<>(keys);
        missing.removeAll(removed);
        missing.removeAll(map(node).snapshot().keySet());
        if (!missing.isEmpty()) {
            losses.add("n" + node + " lacks " + missing + " at " + cluster().now());
        }
    }

    @Override
    void heal() {
        super.heal();
        for (int node = 0; node < size(); node++) {
            cluster().protocols().disk(node).failures(0);
        }
    }

    @Override
    List<String> faults() {
        List<String> faults = new ArrayList<>(super.faults());
        List<Integer> present =
                cluster().up().stream().filter(node -> !cluster().hasLeft(node)).toList();
        for (int node : present) {
            present.forEach(other -> expect(node, stored.getOrDefault(other, Set.of())));
        }
        faults.addAll(losses);
        return faults;
    }
}
