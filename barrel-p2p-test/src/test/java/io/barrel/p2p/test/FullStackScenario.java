package io.barrel.p2p.test;

import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.service.ServiceCommand;
import io.barrel.p2p.internal.state.service.ServiceView;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A scenario of full nodes, which broadcast, write to a map and offer services while their machines and their network
 * fail. It tracks what every node must know in the end.
 */
class FullStackScenario extends FaultScenario {

    private static final String MAP = "ledger";
    private static final String TOPIC = "news";
    private static final int KEYS = 6;
    private static final int SERVICES = 3;

    private static final Duration REST = Duration.ofSeconds(10);

    private final EventInvariants invariants;
    private final Map<Integer, Set<String>> offered = new TreeMap<>();
    private final Set<NodeId> undelivered = new TreeSet<>();
    private int broadcasts;

    FullStackScenario(long seed) {
        this(seed, new EventInvariants());
    }

    FullStackScenario(long seed, EventInvariants invariants) {
        super(seed, cluster -> cluster.fullStack(SimSettings.DEFAULT.withMaps(MAP)));
        this.invariants = invariants;
        cluster().protocols().listen(invariants);
    }

    @Override
    void step() {
        SplittableRandom random = random();
        if (random.nextBoolean()) {
            super.step();
            forgetStopped();
            return;
        }
        int one = random.nextInt(size());
        int what = 40 + random.nextInt(6);
        int which = random.nextInt(KEYS);
        addToTrace(what, one, which);
        if (!cluster().isUp(one)) {
            return;
        }
        switch (what) {
            case 40, 41 -> publish(one);
            case 42 -> write(one, which, "of " + one + " at " + cluster().now());
            case 43 -> write(one, which, "");
            case 44 -> offer(one, "service-" + which % SERVICES);
            default -> withdraw(one, "service-" + which % SERVICES);
        }
    }

    /**
     * Other nodes learn that the node leaves: the faults of the network are repaired before, and messages arrive. If
     * the node is alone nevertheless and keeps running, nodes that dial it may consider it alive.
     */
    @Override
    void leave(int index) {
        heal();
        cluster().settle(REST);
        if (hasNoNeighbour(index)) {
            undelivered.add(name(index));
        }
        super.leave(index);
        cluster().settle(REST);
    }

    private boolean hasNoNeighbour(int index) {
        return cluster().isUp(index) && cluster().views(index).active().isEmpty();
    }

    /** What a node offered and published ends with its incarnation. */
    private void forgetStopped() {
        for (int index = 0; index < size(); index++) {
            if (!cluster().isUp(index)) {
                offered.remove(index);
                invariants.ended(index);
            }
        }
    }

    private String publish(int node) {
        String text = "broadcast " + broadcasts++;
        cluster().protocols().publish(node, TOPIC, text.getBytes(StandardCharsets.UTF_8));
        return text;
    }

    /** Writes a value; removes the key if it is empty. */
    private void write(int node, int key, String value) {
        ByteString written = value.isEmpty() ? null : ByteString.copyFromUtf8(value);
        cluster()
                .protocols()
                .inject(
                        node,
                        new NodeInput.Execute(
                                new SimLwwMap.Write(MAP, ByteString.copyFromUtf8("key-" + key), written)));
    }

    private void offer(int node, String service) {
        cluster().protocols().inject(node, new NodeInput.Execute(new ServiceCommand.Offer(service, Map.of())));
        offered.computeIfAbsent(node, key -> new TreeSet<>()).add(service);
    }

    private void withdraw(int node, String service) {
        cluster().protocols().inject(node, new NodeInput.Execute(new ServiceCommand.Withdraw(service)));
        offered.getOrDefault(node, new TreeSet<>()).remove(service);
    }

    @Override
    List<String> faults() {
        List<String> faults = new ArrayList<>(super.faults());
        List<Integer> present = present();
        if (faults.isEmpty() && !present.isEmpty()) {
            present.forEach(index -> undelivered.remove(name(index)));
            rosters(present, faults);
            services(present, faults);
            maps(present, faults);
            broadcasts(present, faults);
        }
        faults.addAll(invariants.violations());
        return faults;
    }

    List<Integer> present() {
        return cluster().up().stream()
                .filter(index -> !cluster().hasLeft(index))
                .toList();
    }

    static NodeId name(int index) {
        return NodeId.of("n" + index + "@sim");
    }

    private void rosters(List<Integer> present, List<String> faults) {
        Set<Long> digests = new TreeSet<>();
        for (int index : present) {
            digests.add(cluster().protocols().machine(index).roster().digest());
            Set<NodeId> alive = new TreeSet<>();
            for (Member member : cluster().protocols().members(index)) {
                if (member.status().isPresent()) {
                    alive.add(member.node());
                }
                invariants.expectReported(index, member);
            }
            Set<NodeId> truth = new TreeSet<>();
            present.forEach(other -> truth.add(name(other)));
            alive.removeAll(undelivered);
            if (!alive.equals(truth)) {
                faults.add("n" + index + " takes " + alive + " for alive, not " + truth);
            }
        }
        if (digests.size() > 1) {
            faults.add(digests.size() + " different rosters");
        }
    }

    private void services(List<Integer> present, List<String> faults) {
        Map<String, Set<NodeId>> truth = new TreeMap<>();
        for (int index : present) {
            offered.getOrDefault(index, Set.of())
                    .forEach(service -> truth.computeIfAbsent(service, key -> new TreeSet<>())
                            .add(name(index)));
        }
        for (int index : present) {
            Map<String, Set<NodeId>> seen = new TreeMap<>();
            ServiceView view = cluster().protocols().services(index).view();
            for (String service : view.services()) {
                view.lookup(service).stream()
                        .map(ServiceInstance::node)
                        .filter(node -> !undelivered.contains(node))
                        .forEach(node -> seen.computeIfAbsent(service, key -> new TreeSet<>())
                                .add(node));
            }
            if (!seen.equals(truth)) {
                faults.add("n" + index + " sees services " + seen + ", not " + truth);
            }
        }
    }

    private void maps(List<Integer> present, List<String> faults) {
        Set<Long> digests = new TreeSet<>();
        present.forEach(index ->
                digests.add(cluster().protocols().map(index, MAP).replica().digest()));
        if (digests.size() > 1) {
            faults.add(digests.size() + " different maps");
        }
    }

    /** Now that the cluster is healthy, each node broadcasts, and all receive it once. */
    private void broadcasts(List<Integer> present, List<String> faults) {
        List<String> texts = present.stream().map(this::publish).toList();
        cluster().settle(Duration.ofSeconds(30));
        for (int index : present) {
            for (String text : texts) {
                int deliveries = invariants.received(index, text);
                if (deliveries != 1) {
                    faults.add("n" + index + " received " + text + " " + deliveries + " times");
                }
            }
        }
    }
}
