package io.barrel.p2p.test;

import io.barrel.p2p.test.RecordedChange.EntryName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The steps of a {@link DeploymentScenario} that need a longer sequence than chance would draw. */
final class DeploymentIncidents {

    /** The heap for data on a small node. Long keys fill it with few entries, which keeps a run cheap. */
    static final int SMALL_HEAP_BYTES = 192 << 10;

    /** How many pods a day of rollouts starts. */
    static final int NEW_PODS = 24;

    private static final int ROLLOUT = 3;

    /** The roster lists the last 32 members that left, and a new pod gets each in about this many bytes. */
    private static final long ROSTER_ENTRY_BYTES = 250;

    private static final String PURGED = "tokens";

    /** Their tombstones need more than their own part of a small heap, and less than is free. */
    private static final int PURGED_KEYS = 150;

    /** Their tombstones need more than all of it. */
    private static final int TOO_MANY_KEYS = 800;

    private static final List<Duration> CLOCK_ERRORS = List.of(
            Duration.ofSeconds(20),
            Duration.ofMinutes(5),
            Duration.ofMinutes(5),
            Duration.ofHours(2),
            Duration.ofDays(365),
            Duration.ofDays(365),
            Duration.ofSeconds(-20),
            Duration.ofMinutes(-5),
            Duration.ofHours(-2));

    private final Deployment deployment;
    private final DeploymentRequests requests;
    private final SplittableRandom random;
    private int nextName = Deployment.NAMES;

    DeploymentIncidents(Deployment deployment, SplittableRandom random) {
        this.deployment = deployment;
        this.requests = new DeploymentRequests(deployment, random);
        this.random = random;
    }

    /** A node takes requests with a wrong clock, which is corrected while it runs, or while it is down. */
    void wrongClock(DeployedNode node) {
        List<EntryName> keys = requests.lasting(node, Duration.ofDays(30));
        deployment.advance(5_000);
        boolean fromStart = random.nextInt(5) == 0;
        if (fromStart) {
            deployment.stop(List.of(node));
        }
        deployment.setClock(node, CLOCK_ERRORS.get(random.nextInt(CLOCK_ERRORS.size())));
        if (fromStart) {
            deployment.start(List.of(node));
        }
        deployment.advance(random.nextInt(random.nextBoolean() ? 1_000 : 40_000));
        requests.change(node, keys);
        requests.some(List.of(node));
        deployment.advance(random.nextInt(5_000));
        if (random.nextInt(3) > 0) {
            end(node);
        }
        deployment.correctClock(node);
        if (!node.isUp()) {
            if (random.nextInt(4) == 0) {
                deployment.destroy(node);
            } else {
                deployment.start(List.of(node));
            }
        }
        deployment.awaitCorrection(node);
    }

    private void end(DeployedNode node) {
        if (random.nextBoolean()) {
            deployment.kill(node);
        } else {
            deployment.stop(List.of(node));
        }
    }

    /** A node is away for weeks, while its entries are removed. It returns to running nodes, or all start together. */
    void lateReturn(DeployedNode node) {
        List<DeployedNode> peers = deployment.nodes(node::reaches);
        if (peers.isEmpty()) {
            return;
        }
        List<EntryName> keys = requests.lasting(random.nextBoolean() ? node : peers.get(0), Duration.ofSeconds(25));
        deployment.advance(random.nextInt(4) == 0 ? random.nextInt(15_000) : 15_000);
        switch (random.nextInt(4)) {
            case 0 -> deployment.pause(node);
            case 1 -> deployment.suspend(node);
            default -> end(node);
        }
        deployment.advance(5_000);
        requests.change(peers.get(0), keys);
        deployment.advance(20_000);
        deployment.elapse(Duration.ofDays(random.nextInt(11, 40)));
        deployment.advance(Deployment.SWEEP_MILLIS);
        List<DeployedNode> starting = new ArrayList<>(node.isUp() ? List.of() : List.of(node));
        if (random.nextInt(3) == 0) {
            deployment.stop(peers);
            starting.addAll(peers);
        }
        deployment.start(starting);
        deployment.resume(node);
        deployment.advance(random.nextInt(20_000));
    }

    /** The same keys get values with a time to live on two days. Half an hour later they must take no heap. */
    void reuseKeys(DeployedNode node) {
        for (Duration then : List.of(Duration.ofDays(1), Duration.ofMinutes(30))) {
            deployment.addToTrace("carts on " + node);
            IntStream.range(0, 8)
                    .mapToObj(i ->
                            node.application().write(new EntryName("carts", "c" + i), Duration.ofMinutes(1), 3_000))
                    .toList()
                    .forEach(requests::awaitAcknowledgement);
            deployment.elapse(then);
            deployment.advance(Deployment.SWEEP_MILLIS);
        }
        deployment
                .costs()
                .checkHeap(node, deployment.wall() - Deployment.SWEEP_MILLIS)
                .forEach(found -> deployment
                        .violations()
                        .add(new Violation(found.kind(), "after keys were reused, " + found.detail())));
    }

    /** On small heaps, a map is emptied key by key while a member is cut off, paused or down. */
    void purge() {
        deployment.mend();
        deployment.verify();
        List<DeployedNode> nodes = deployment.nodes(DeployedNode::serves);
        DeployedNode node = nodes.get(0);
        DeployedNode absent = nodes.get(nodes.size() - 1);
        List<EntryName> others = requests.lasting(node, Duration.ofDays(30));
        inBatches(PURGED_KEYS, key -> node.application().write(key, null));
        deployment.advance(15_000);
        if (absent != node) {
            switch (random.nextInt(4)) {
                case 0 -> end(absent);
                case 1 -> deployment.pause(absent);
                default -> deployment.isolate(List.of(absent));
            }
        }
        deployment.advance(random.nextInt(1, 10_000));
        requests.change(node, others);
        boolean overflows = random.nextInt(4) == 0;
        inBatches(overflows ? TOO_MANY_KEYS : PURGED_KEYS, node.application()::remove);
        deployment.checker().purged();
        deployment.advance(random.nextInt(60_000));
        if (overflows) {
            deployment.checker().mayDropEarly(PURGED);
        }
        deployment.mend();
        deployment.verify();
    }

    /** In a partition, a node restarts with the only copy of some writes. The other side drops tombstones early. */
    void restartInPartition() {
        deployment.mend();
        while (deployment.nodes(DeployedNode::serves).size() < 3) {
            deployment.start(List.of(deployment.create(0, 0)));
        }
        deployment.verify();
        List<DeployedNode> nodes = deployment.nodes(DeployedNode::serves);
        DeployedNode purges = nodes.get(0);
        DeployedNode writer = nodes.get(1);
        List<DeployedNode> restarting = nodes.subList(2, nodes.size());
        deployment.isolate(List.of(purges));
        deployment.advance(random.nextInt(20_000));
        requests.lasting(writer, Duration.ofDays(30));
        deployment.advance(random.nextInt(5_000));
        deployment.stop(List.of(writer));
        deployment.destroy(writer);
        restarting.forEach(this::end);
        deployment.elapse(Duration.ofMinutes(random.nextBoolean() ? 0 : random.nextInt(50)));
        deployment.start(restarting);
        deployment.advance(random.nextInt(1, 40_000));
        inBatches(TOO_MANY_KEYS, purges.application()::remove);
        deployment.checker().purged();
        deployment.advance(random.nextInt(60_000));
        deployment.checker().mayDropEarly(PURGED);
        deployment.mend();
        deployment.verify();
    }

    private void inBatches(int count, Function<EntryName, RecordedChange> request) {
        deployment.addToTrace(count + " changes of " + PURGED);
        for (int i = 1; i <= count; i++) {
            RecordedChange change = request.apply(new EntryName(PURGED, "_".repeat(200) + i));
            if (i % 25 == 0) {
                requests.awaitAcknowledgement(change);
            }
        }
    }

    /**
     * Pods with new names replace each other. A new pod copies whatever is kept of departed ones, so the bytes of
     * anti-entropy show it. Broadcasts do not: how many seats move depends on the names.
     */
    void rollouts() {
        replace(ROLLOUT);
        long first = measureRollout();
        int departed = NEW_PODS - 2 * ROLLOUT;
        replace(departed - ROLLOUT);
        long last = measureRollout();
        if (last > first * 12 / 10 + ROSTER_ENTRY_BYTES * departed * ROLLOUT) {
            String detail = "a rollout copied " + first + " B at first, and " + last + " B later";
            deployment.violations().add(new Violation(Violation.Kind.GROWING_COST, detail));
        }
    }

    private long measureRollout() {
        deployment.elapse(Duration.ofMinutes(15));
        deployment.advance(Deployment.SWEEP_MILLIS);
        return deployment.costs().bytesSent(SimProtocols.Kind.REPLICA::equals, () -> replace(ROLLOUT));
    }

    private void replace(int count) {
        for (int i = 0; i < count; i++) {
            DeployedNode old = deployment.nodes(DeployedNode::serves).get(0);
            deployment.start(List.of(deployment.create(0, nextName++)));
            deployment.advance(7_000);
            deployment.stop(List.of(old));
            deployment.destroy(old);
        }
    }
}
