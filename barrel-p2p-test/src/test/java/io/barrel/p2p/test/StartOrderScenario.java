package io.barrel.p2p.test;

import io.barrel.p2p.test.RecordedChange.EntryName;
import io.barrel.p2p.test.Violation.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One seed of stops, kills, scalings and starts in any order, among 1 to 12 nodes with default settings. No exit is
 * taken. The scenario itself knows which nodes stopped last, and judges each start by that and by the
 * {@link AcknowledgedHistory}.
 */
final class StartOrderScenario {

    private static final int MAX_NODES = 12;
    private static final int NAMES = 48;

    /** Long enough for the members to record who has gone. */
    private static final long NOTICE_MILLIS = 15_000;

    /** A search among silent seed nodes, which are dialled one after the other here, and the arrival timeout. */
    private static final long READY_MILLIS = 60_000;

    /** A node may set aside what was removed, and a killed node may take its last writes along with its disk. */
    private static final Set<Exemption> ALLOWED = EnumSet.of(Exemption.SET_ASIDE, Exemption.LAST_COPY_GONE);

    final Deployment deployment;

    /** How many starts had to wait, and the longest time from the last start that was needed until all were ready. */
    int waits;

    long slowestMillis;

    private final SplittableRandom random;
    private final DeploymentRequests requests;
    private final boolean staticContacts;
    private final int size;
    private int names;

    StartOrderScenario(long seed) {
        random = new SplittableRandom(seed).split();
        staticContacts = random.nextBoolean();
        size = random.nextInt(1, random.nextBoolean() ? 5 : MAX_NODES + 1);
        deployment = new Deployment(seed, seed % 4 == 0, staticContacts, NAMES, SimSettings.DEFAULT);
        deployment.applyStartRule();
        requests = new DeploymentRequests(deployment, random);
        startAndAwait(create(random.nextInt(1, size + 1)));
        for (int steps = random.nextInt(4, 9); steps > 0; steps--) {
            work();
            switch (random.nextInt(6)) {
                case 0 -> startAndAwait(random.nextBoolean() ? create(1) : some(down()));
                case 1, 2 -> scaleDown();
                case 3 -> letDaysPass();
                default -> restartAll();
            }
        }
        deployment.finish();
        deployment.counts().exemptions().forEach((exemption, count) -> {
            if (!ALLOWED.contains(exemption)) {
                violate(Kind.CAME_BACK, count + " changes needed the exemption " + exemption);
            }
        });
        checkFirings();
    }

    private void work() {
        DeployedNode node = some(up()).get(0);
        List<EntryName> keys = new ArrayList<>(deployment.record().keys());
        requests.change(node, keys.subList(Math.max(0, keys.size() - 5), keys.size()));
        requests.lasting(node, Duration.ofHours(1));
        deployment.advance(NOTICE_MILLIS);
    }

    /** Most disks stay, and become outdated. */
    private void scaleDown() {
        List<DeployedNode> up = up();
        List<DeployedNode> going = some(up);
        going = going.subList(0, Math.min(going.size(), up.size() - 1));
        end(going);
        going.stream().filter(node -> random.nextInt(5) == 0).forEach(deployment::destroy);
        if (random.nextBoolean()) {
            work();
            letDaysPass();
        }
    }

    private void letDaysPass() {
        deployment.advance(Deployment.SWEEP_MILLIS);
        for (Duration time : List.of(Duration.ofDays(1), Duration.ofDays(11))) {
            deployment.elapse(time);
            deployment.advance(Deployment.SWEEP_MILLIS);
        }
    }

    private void restartAll() {
        List<DeployedNode> last = List.of();
        while (!up().isEmpty()) {
            last = some(up());
            end(last);
        }
        if (random.nextInt(3) == 0) {
            deployment.elapse(Duration.ofDays(random.nextInt(1, 20)));
        }
        // An empty node knows of the others only if it lists them.
        create(staticContacts ? random.nextInt(2) : 0);
        List<DeployedNode> order = shuffled(down());
        while (!last.stream().allMatch(DeployedNode::isUp)) {
            List<DeployedNode> next = order.subList(0, random.nextInt(1, Math.min(3, order.size()) + 1));
            deployment.start(List.copyOf(next));
            next.clear();
            if (last.stream().noneMatch(DeployedNode::isUp)) {
                waits++;
                deployment.advance(random.nextInt(random.nextInt(4) == 0 ? 30_000 : 3_000));
                up().stream()
                        .filter(node -> node.ready)
                        .forEach(node -> violate(Kind.WRONG_START, node + " is ready alone"));
            } else if (!last.stream().allMatch(DeployedNode::isUp)) {
                deployment.advance(random.nextInt(3_000));
            }
        }
        awaitReady();
    }

    private void end(List<DeployedNode> nodes) {
        if (random.nextInt(3) == 0) {
            nodes.forEach(deployment::kill);
        } else {
            deployment.stop(nodes);
        }
        deployment.advance(NOTICE_MILLIS);
    }

    private void startAndAwait(List<DeployedNode> nodes) {
        deployment.start(nodes);
        awaitReady();
    }

    /** Each node must have all acknowledged changes at the moment at which it becomes ready. */
    private void awaitReady() {
        long begun = deployment.wall();
        List<DeployedNode> waiting = new ArrayList<>(up());
        deployment.await(() -> {
            waiting.stream()
                    .filter(node -> node.ready)
                    .forEach(node -> deployment
                            .violations()
                            .addAll(deployment
                                    .record()
                                    .check(
                                            node.application()::read,
                                            change -> change.acknowledged && change.finishes == null,
                                            deployment.wall(),
                                            0)));
            waiting.removeIf(node -> node.ready);
            return waiting.isEmpty() || deployment.wall() - begun > READY_MILLIS;
        });
        slowestMillis = Math.max(slowestMillis, deployment.wall() - begun);
        waiting.forEach(node -> violate(Kind.WRONG_START, node + " waits, although all that it needs are up"));
    }

    /** A reminder may fire again only if its node ends before the others know of the first time. */
    private void checkFirings() {
        List<RecordedChange> firings = deployment.record().changes().stream()
                .filter(change -> change.finishes != null)
                .toList();
        for (RecordedChange firing : firings) {
            if (firings.stream()
                    .anyMatch(first ->
                            first.finishes == firing.finishes && first.endsAt + NOTICE_MILLIS < firing.endsAt)) {
                violate(Kind.FIRED_AGAIN, String.valueOf(firing.finishes));
            }
        }
    }

    private List<DeployedNode> create(int count) {
        List<DeployedNode> fresh = new ArrayList<>();
        while (fresh.size() < count && deployment.nodes(node -> true).size() < size) {
            fresh.add(deployment.create(0, names++));
        }
        return fresh;
    }

    private List<DeployedNode> up() {
        return deployment.nodes(DeployedNode::isUp);
    }

    private List<DeployedNode> down() {
        return deployment.nodes(node -> !node.isUp());
    }

    /** At least one of them, if there are any. */
    private List<DeployedNode> some(List<DeployedNode> nodes) {
        return nodes.isEmpty() ? nodes : shuffled(nodes).subList(0, random.nextInt(1, nodes.size() + 1));
    }

    private List<DeployedNode> shuffled(List<DeployedNode> nodes) {
        List<DeployedNode> copy = new ArrayList<>(nodes);
        Collections.shuffle(copy, new Random(random.nextLong()));
        return copy;
    }

    private void violate(Kind kind, String detail) {
        deployment.violations().add(new Violation(kind, detail));
    }
}
