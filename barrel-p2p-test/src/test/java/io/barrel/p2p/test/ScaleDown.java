package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.node;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;

/** Nodes of a cluster are stopped almost together, some killed: when does each node that stays know of each of them? */
public final class ScaleDown implements SimProtocols.Listener {

    private static final int STEP = 10;

    private final SimCluster cluster;
    private final Map<Integer, Long> stopped = new TreeMap<>();
    private final Map<Integer, Long> killed = new TreeMap<>();
    private final Map<Integer, Long> ended = new TreeMap<>();
    private final Map<Integer, Map<NodeId, Long>> left = new TreeMap<>();
    private final Map<Integer, Map<NodeId, Long>> dead = new TreeMap<>();
    private final Map<Integer, Set<NodeId>> suspected = new TreeMap<>();
    private long last;

    private ScaleDown(SimCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Stops nodes of a cluster, chosen at random.
     *
     * @param leavers how many are stopped in order
     * @param victims how many more are killed
     * @param within in how many milliseconds all that happens
     * @param seed decides when each is stopped
     * @param after how long to watch the others from the last of them on
     */
    public static ScaleDown of(SimCluster cluster, int leavers, int victims, int within, long seed, Duration after) {
        ScaleDown run = new ScaleDown(cluster);
        cluster.protocols().listen(run);
        SplittableRandom random = new SplittableRandom(seed);
        Map<Integer, List<Integer>> agenda = new TreeMap<>();
        List<Integer> chosen = NodeSelector.any(leavers + victims).of(cluster);
        chosen.forEach(index -> agenda.computeIfAbsent(random.nextInt(within / STEP), key -> new ArrayList<>())
                .add(index));
        Set<Integer> doomed = new HashSet<>(chosen.subList(0, victims));
        for (int step = 0; step < within / STEP; step++) {
            for (int index : agenda.getOrDefault(step, List.of())) {
                run.end(index, doomed.contains(index));
            }
            run.pass();
        }
        for (long end = run.last + after.toMillis(); cluster.now() < end; ) {
            run.pass();
        }
        return run;
    }

    private void end(int index, boolean withoutAWord) {
        last = cluster.now();
        if (withoutAWord) {
            killed.put(index, last);
            cluster.crash(node(index));
        } else {
            stopped.put(index, last);
            cluster.stop(node(index));
        }
    }

    private void pass() {
        cluster.settle(Duration.ofMillis(STEP));
        stopped.forEach((index, since) -> {
            if (!ended.containsKey(index) && !cluster.isUp(index)) {
                ended.put(index, cluster.now() - since);
            }
        });
    }

    @Override
    public void event(int index, NodeEvent event) {
        if (event instanceof MemberDown down) {
            (down.left() ? left : dead)
                    .computeIfAbsent(index, key -> new TreeMap<>())
                    .putIfAbsent(down.node(), cluster.now());
        } else if (event instanceof MemberSuspected suspicion) {
            suspected.computeIfAbsent(index, key -> new HashSet<>()).add(suspicion.node());
        }
    }

    /** For each survivor and each that left: how long after the last stop it knew; {@link Long#MAX_VALUE} if never. */
    public List<Long> left() {
        return times(stopped, left, index -> last);
    }

    /** For each survivor and each that was killed: how long after that it knew; {@link Long#MAX_VALUE} if never. */
    public List<Long> dead() {
        return times(killed, dead, killed::get);
    }

    private List<Long> times(
            Map<Integer, Long> gone, Map<Integer, Map<NodeId, Long>> known, Function<Integer, Long> since) {
        List<Long> times = new ArrayList<>();
        for (int stays : cluster.up()) {
            for (int index : gone.keySet()) {
                Long time = known.getOrDefault(stays, Map.of()).get(name(index));
                times.add(time == null ? Long.MAX_VALUE : Math.max(0, time - since.apply(index)));
            }
        }
        times.sort(null);
        return times;
    }

    /** How long each that left took from the order to stop to the end of its process. */
    public List<Long> stops() {
        List<Long> times = new ArrayList<>(ended.values());
        times.sort(null);
        return times;
    }

    /** How often a node that stays suspected another that stays, or took it for dead. */
    public int falseAlarms() {
        int count = 0;
        for (int stays : cluster.up()) {
            for (int other : cluster.up()) {
                count += suspected.getOrDefault(stays, Set.of()).contains(name(other)) ? 1 : 0;
                count += dead.getOrDefault(stays, Map.of()).containsKey(name(other)) ? 1 : 0;
            }
        }
        return count;
    }

    private static NodeId name(int index) {
        return NodeId.of("n" + index + "@sim");
    }
}
