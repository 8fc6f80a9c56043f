package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.claim.ClaimCommand;
import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The applications of a simulated cluster that take part in one group: who was granted which seat. A seat that moves is
 * released at once. A node that is started again takes part again on request.
 */
public final class SeatWorkload implements SimProtocols.Listener {

    private final SimCluster cluster;
    private final String group;
    private final Map<Integer, Map<Integer, Fence>> held = new TreeMap<>();
    private final Map<Integer, Fence> greatest = new HashMap<>();
    private final List<String> overlaps = new ArrayList<>();
    private final List<LossReason> losses = new ArrayList<>();
    private final List<String> backwards = new ArrayList<>();
    private final Map<String, Fence> ownGreatest = new HashMap<>();
    private final List<String> ownBackwards = new ArrayList<>();
    private final Map<Integer, Long> freeSince = new HashMap<>();
    private final List<Long> gaps = new ArrayList<>();
    private int grants;

    SeatWorkload(SimCluster cluster, String group) {
        this.cluster = cluster;
        this.group = group;
    }

    /** The same, as the only listener. */
    public static SeatWorkload of(SimCluster cluster, String group) {
        SeatWorkload watch = new SeatWorkload(cluster, group);
        cluster.protocols().listen(watch);
        return watch;
    }

    public void submit(int node, ClaimCommand command) {
        cluster.protocols().inject(node, new NodeInput.Execute(command));
    }

    public void enter(int node, ClaimOptions options) {
        held.remove(node);
        submit(node, new ClaimCommand.Enter(group, options, false));
    }

    /** A node is gone, and its application with it. */
    public void gone(int node) {
        Map<Integer, Fence> lost = held.remove(node);
        if (lost != null) {
            lost.keySet().forEach(seat -> freeSince.put(seat, cluster.now()));
        }
    }

    @Override
    public void notified(int node, StateNotice notice) {
        if (!(notice instanceof SeatNotice seatNotice) || !seatNotice.group().equals(group)) {
            return;
        }
        Map<Integer, Fence> here = held.computeIfAbsent(node, key -> new TreeMap<>());
        if (seatNotice instanceof SeatNotice.Granted) {
            grants++;
            held.forEach((other, seats) -> {
                if (other != node && seats.containsKey(seatNotice.seat())) {
                    overlaps.add("seat " + seatNotice.seat() + " of " + other + " and " + node);
                }
            });
            Fence before = greatest.get(seatNotice.seat());
            if (before != null && before.compareTo(seatNotice.fence()) >= 0) {
                backwards.add("seat " + seatNotice.seat() + ": " + seatNotice.fence() + " after " + before);
            }
            greatest.merge(seatNotice.seat(), seatNotice.fence(), (one, two) -> one.compareTo(two) < 0 ? two : one);
            Fence own = ownGreatest.put(node + " " + seatNotice.seat(), seatNotice.fence());
            if (own != null && own.compareTo(seatNotice.fence()) >= 0) {
                ownBackwards.add(
                        "seat " + seatNotice.seat() + " of " + node + ": " + seatNotice.fence() + " after " + own);
            }
            Long free = freeSince.remove(seatNotice.seat());
            if (free != null) {
                gaps.add(cluster.now() - free);
            }
            here.put(seatNotice.seat(), seatNotice.fence());
        } else if (seatNotice instanceof SeatNotice.Releasing) {
            NodeInput released = new NodeInput.Execute(
                    new ClaimCommand.ReleasedAll(group, Map.of(seatNotice.seat(), seatNotice.fence())));
            cluster.protocols().injectLater(node, released, Duration.ofMillis(20));
        } else if (seatNotice instanceof SeatNotice.Lost lost) {
            losses.add(lost.reason());
            here.remove(seatNotice.seat());
            freeSince.put(seatNotice.seat(), cluster.now());
        }
    }

    /** Who was granted a seat and has not lost it. */
    public List<Integer> holders(int seat) {
        return held.entrySet().stream()
                .filter(node -> node.getValue().containsKey(seat))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** How many seats each node has. */
    public Map<Integer, Integer> shares() {
        Map<Integer, Integer> shares = new TreeMap<>();
        held.forEach((node, seats) -> shares.put(node, seats.size()));
        return shares;
    }

    public int grants() {
        return grants;
    }

    /** For how long seats had no holder before they were granted, in milliseconds; begins again. */
    public List<Long> takeGaps() {
        List<Long> taken = List.copyOf(gaps);
        gaps.clear();
        return taken;
    }

    /** Seats that were granted while another node had them. */
    public List<String> overlaps() {
        return overlaps;
    }

    /** Grants with a lower fence than one before. */
    public List<String> backwards() {
        return backwards;
    }

    /** Grants of a node with a lower fence than it had before, over its restarts. */
    public List<String> ownBackwards() {
        return ownBackwards;
    }

    public List<LossReason> losses() {
        return losses;
    }

    /** Each seat has one holder, and every node that is up agrees. */
    public void assertSettled(int seats) {
        assertThat(contradictions(seats, cluster.up())).isEmpty();
    }

    /** What contradicts that each seat has one holder, according to all those nodes. */
    List<String> contradictions(int seats, List<Integer> nodes) {
        List<String> found = new ArrayList<>();
        for (int seat = 0; seat < seats; seat++) {
            int seatNumber = seat;
            List<Integer> holders = holders(seatNumber);
            if (holders.size() != 1) {
                found.add("seat " + seatNumber + " of " + group + " is held by " + holders);
                continue;
            }
            Fence fence = held.getOrDefault(holders.get(0), Map.of()).get(seatNumber);
            nodes.stream()
                    .filter(node -> !Objects.equals(
                            cluster.protocols().claims(node).group(group).holder(seatNumber), fence))
                    .forEach(node -> found.add("n" + node + " takes seat " + seatNumber + " of " + group
                            + " to be held by "
                            + cluster.protocols().claims(node).group(group).holder(seatNumber) + ", not " + fence));
        }
        return found;
    }

    /** The greatest share of a node, divided by an even one. */
    public double unevenness(int seats) {
        int max = shares().values().stream().max(Comparator.naturalOrder()).orElseThrow();
        return (double) max * shares().size() / seats;
    }

    public static IntStream nodes(int count) {
        return IntStream.range(0, count);
    }
}
