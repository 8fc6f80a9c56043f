package io.barrel.p2p.test;

import io.barrel.p2p.test.RecordedChange.EntryName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Weeks of an ordinary deployment, all by one seed. Each seed uses a random part of the kinds of steps, which makes
 * long sequences of few kinds likely (Groce and others, "Swarm Testing", ISSTA 2012). Each step has its own randomness,
 * so that steps can be left out to find those that a violation needs.
 */
final class DeploymentScenario {

    /** No step adds a node to this many, except to replace one. */
    private static final int MAX_NODES = 5;

    enum Action {
        REQUESTS,
        MANY_ENTRIES,
        JUMP,
        WRITE_THEN_REMOVE,
        CLEAR,
        SCALE_UP,
        SCALE_DOWN,
        REPLACE_ONE,
        ROLLING_UPDATE,
        BLUE_GREEN,
        RESTART_ALL,
        STOP_OR_START,
        KILL,
        PAUSE,
        PAUSE_OR_RESUME,
        PARTITION,
        HEAL,
        SLOW,
        FOREIGN_NODE,
        MERGE,
        WRONG_CLOCK,
        LATE_RETURN,
        REUSED_KEYS,
        PURGE,
        ROLLOUTS,
        RESTART_IN_PARTITION
    }

    record Step(Action action, long seed) {}

    private final Deployment deployment;
    private final List<Violation> violations;
    private SplittableRandom random;
    private DeploymentRequests requests;

    /** Plays the steps of a seed, or some of them. */
    DeploymentScenario(long seed, List<Step> steps) {
        random = new SplittableRandom(~seed);
        deployment = new Deployment(
                seed,
                hasHandlers(seed),
                random.nextInt(4) == 0,
                Deployment.NAMES + DeploymentIncidents.NEW_PODS,
                SimSettings.DEFAULT);
        if (hasSmallHeaps(seed)) {
            deployment.limitHeap(DeploymentIncidents.SMALL_HEAP_BYTES);
        }
        requests = new DeploymentRequests(deployment, random);
        violations = deployment.violations();
        try {
            deployment.awaitReady(startNew(0, any(List.of(1, 2, 2, 3, 3, 3))));
            for (Step step : steps) {
                random = new SplittableRandom(step.seed());
                requests = new DeploymentRequests(deployment, random);
                play(step.action());
                rest(step.action());
            }
            deployment.finish();
        } catch (RuntimeException e) {
            violations.add(new Violation(Violation.Kind.DEFECT, e + " at " + List.of(e.getStackTrace())));
        }
    }

    /** The seats of a topic make a run four times as expensive, so reminders fire in one seed of eight. */
    private static boolean hasHandlers(long seed) {
        return seed % 8 == 0;
    }

    private static boolean hasSmallHeaps(long seed) {
        return seed % 11 == 0;
    }

    static List<Step> steps(long seed) {
        SplittableRandom random = new SplittableRandom(seed).split();
        List<Action> actions = new ArrayList<>();
        int oneIn = random.nextInt(2, 8);
        for (Action action : EnumSet.range(Action.REQUESTS, Action.MERGE)) {
            if (action != Action.MANY_ENTRIES && random.nextInt(oneIn) == 0) {
                actions.add(action);
            }
        }
        if (hasHandlers(seed)) {
            // Reminders are at risk when a node is out of touch.
            actions.add(random.nextBoolean() ? Action.PAUSE : Action.PARTITION);
        }
        List<Step> steps = new ArrayList<>();
        if (random.nextInt(25) == 0 && !hasSmallHeaps(seed)) {
            // Many entries are at risk when nodes of different speeds load or fetch them all.
            steps.add(new Step(Action.MANY_ENTRIES, random.nextLong()));
            steps.add(new Step(Action.SLOW, random.nextLong()));
            actions.addAll(List.of(Action.SCALE_UP, Action.RESTART_ALL));
        }
        for (int i = random.nextInt(5, 13); i > 0; i--) {
            steps.add(new Step(Action.REQUESTS, random.nextLong()));
            boolean jump = actions.isEmpty() || random.nextInt(4) == 0;
            steps.add(new Step(jump ? Action.JUMP : actions.get(random.nextInt(actions.size())), random.nextLong()));
        }
        addIncidents(seed, steps, random);
        return steps;
    }

    /** These steps are expensive, so a seed has each at most once. */
    private static void addIncidents(long seed, List<Step> steps, SplittableRandom random) {
        Consumer<Action> add =
                action -> steps.add(random.nextInt(steps.size() + 1), new Step(action, random.nextLong()));
        if (random.nextInt(hasHandlers(seed) ? 2 : 4) == 0) {
            add.accept(Action.WRONG_CLOCK);
        }
        if (random.nextInt(4) == 0) {
            add.accept(Action.LATE_RETURN);
        }
        if (random.nextInt(16) == 0) {
            add.accept(Action.REUSED_KEYS);
        }
        if (hasSmallHeaps(seed) && random.nextBoolean()) {
            add.accept(Action.PURGE);
        }
        if (hasHandlers(seed) && random.nextInt(16) == 0) {
            steps.add(0, new Step(Action.ROLLOUTS, random.nextLong()));
        }
        if (hasSmallHeaps(seed) && seed % 5 == 1) {
            add.accept(Action.RESTART_IN_PARTITION);
        }
    }

    /** Leaves out steps for as long as a violation of this kind remains. */
    static List<Step> shrink(long seed, Violation.Kind kind) {
        List<Step> steps = steps(seed);
        for (int before = 0; before != steps.size(); ) {
            before = steps.size();
            for (int i = before - 1; i >= 0; i--) {
                List<Step> fewer = new ArrayList<>(steps);
                fewer.remove(i);
                if (new DeploymentScenario(seed, fewer).violates(kind)) {
                    steps = fewer;
                }
            }
        }
        return steps;
    }

    boolean violates(Violation.Kind kind) {
        return violations.stream().anyMatch(violation -> violation.kind() == kind);
    }

    List<Violation> violations() {
        return violations;
    }

    Deployment deployment() {
        return deployment;
    }

    private void play(Action action) {
        List<DeployedNode> serving = deployment.nodes(DeployedNode::serves);
        if (serving.isEmpty() && action != Action.JUMP) {
            recover();
            return;
        }
        DeploymentIncidents incidents = new DeploymentIncidents(deployment, random);
        switch (action) {
            case REQUESTS -> requests.some(serving);
            case MANY_ENTRIES -> requests.many(any(serving));
            case JUMP -> jump();
            case WRITE_THEN_REMOVE -> requests.writeThenRemove(any(serving), any(serving));
            case CLEAR -> requests.clear(any(serving));
            case SCALE_UP -> ifBelowMaxNodes(() -> startNew(any(serving).cluster, 1));
            case SCALE_DOWN -> scaleDown(any(serving));
            case REPLACE_ONE -> replace(List.of(any(serving)));
            case ROLLING_UPDATE -> clusterOf(any(serving)).forEach(old -> replace(List.of(old)));
            case BLUE_GREEN -> replace(clusterOf(any(serving)));
            case RESTART_ALL -> restart(clusterOf(any(serving)));
            case STOP_OR_START -> withAny(this::stopOrStart);
            case KILL -> kill(any(serving));
            case PAUSE -> pause(any(serving));
            case PAUSE_OR_RESUME -> withAny(this::pauseOrResume);
            case PARTITION -> partition();
            case HEAL -> deployment.heal();
            case SLOW -> deployment.slow(any(serving), random.nextInt(5, 60));
            case FOREIGN_NODE -> ifBelowMaxNodes(() -> startNew(1, 1));
            case MERGE -> merge();
            case WRONG_CLOCK -> incidents.wrongClock(any(serving));
            case LATE_RETURN -> incidents.lateReturn(any(serving));
            case REUSED_KEYS -> incidents.reuseKeys(any(serving));
            case PURGE -> incidents.purge();
            case ROLLOUTS -> incidents.rollouts();
            case RESTART_IN_PARTITION -> incidents.restartInPartition();
        }
    }

    /** Mostly the next step follows at once. Sometimes, and more often in a partition, neighbours sync. */
    private void rest(Action after) {
        boolean partitioned = !deployment.nodes(node -> node.side != 0).isEmpty();
        if (after == Action.MANY_ENTRIES || random.nextInt(partitioned && after == Action.REQUESTS ? 2 : 12) == 0) {
            deployment.advance(random.nextInt(20_000, 40_000));
        } else {
            deployment.advance(random.nextInt(random.nextInt(4) == 0 ? 6_000 : 400));
        }
    }

    /** No node serves: one is brought back, or a new one starts. */
    private void recover() {
        if (deployment.nodes(node -> true).isEmpty()) {
            startNew(0, 1);
        } else {
            withAny(node -> {
                if (node.isUp()) {
                    deployment.resume(node);
                } else {
                    start(List.of(node));
                }
            });
        }
    }

    /** Cuts off one or two nodes that still reach another, or heals the network if there is none. */
    private void partition() {
        List<DeployedNode> connected = deployment.nodes(
                node -> node.isUp() && !deployment.nodes(node::reaches).isEmpty());
        if (connected.isEmpty()) {
            deployment.heal();
        } else {
            deployment.isolate(
                    connected.size() > 3 ? List.of(any(connected), any(connected)) : List.of(any(connected)));
        }
    }

    private void jump() {
        Duration time = switch (random.nextInt(6)) {
            case 0 -> Duration.ofMinutes(random.nextInt(2, 60));
            case 1, 2 -> Duration.ofHours(random.nextInt(1, 30));
            case 3 -> Duration.ofDays(random.nextInt(2, 10));
            default -> Duration.ofDays(7L * random.nextInt(2, 6));
        };
        if (random.nextInt(3) == 0) {
            deployment.jump(time);
        } else {
            deployment.elapse(time);
        }
        deployment.advance(random.nextInt(3) == 0 ? random.nextInt(3_000) : Deployment.SWEEP_MILLIS);
    }

    private List<DeployedNode> startNew(int cluster, int count) {
        List<DeployedNode> fresh = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            fresh.add(deployment.create(cluster, random.nextInt(Deployment.NAMES)));
        }
        start(fresh);
        return fresh;
    }

    /** Nodes get requests in their first second. */
    private void start(List<DeployedNode> nodes) {
        deployment.start(nodes);
        if (random.nextBoolean()) {
            deployment.advance(random.nextInt(random.nextBoolean() ? 30 : 700));
            requests.some(nodes);
        }
    }

    /** The old nodes are stopped as soon as the new ones are ready. */
    private void replace(List<DeployedNode> old) {
        deployment.awaitReady(startNew(old.get(0).cluster, old.size()));
        stop(old);
        old.forEach(deployment::destroy);
    }

    private void stop(List<DeployedNode> nodes) {
        if (random.nextBoolean()) {
            nodes.forEach(deployment::leave);
            deployment.advance(random.nextInt(2_000));
            requests.some(nodes);
            deployment.advance(random.nextInt(300));
        }
        deployment.stop(nodes);
    }

    private void scaleDown(DeployedNode node) {
        if (clusterOf(node).size() > 1) {
            stop(List.of(node));
            deployment.destroy(node);
        }
    }

    private void restart(List<DeployedNode> nodes) {
        if (random.nextInt(3) == 0) {
            nodes.forEach(deployment::kill);
        } else {
            stop(nodes);
        }
        deployment.advance(random.nextInt(3_000));
        if (random.nextInt(4) == 0) {
            jump();
        }
        if (random.nextBoolean()) {
            start(nodes);
            return;
        }
        List<DeployedNode> down = new ArrayList<>(nodes);
        while (!down.isEmpty()) {
            start(List.of(down.remove(random.nextInt(down.size()))));
            deployment.advance(random.nextInt(3_000));
        }
    }

    private void stopOrStart(DeployedNode node) {
        if (node.isUp()) {
            deployment.resume(node);
            stop(List.of(node));
        } else {
            start(List.of(node));
        }
    }

    /** The node stays down, is started again, or is replaced by one with an empty disk. */
    private void kill(DeployedNode node) {
        deployment.kill(node);
        deployment.advance(random.nextInt(3_000));
        int then = random.nextInt(3);
        if (then == 0) {
            start(List.of(node));
        } else if (then == 1) {
            deployment.destroy(node);
            start(List.of(deployment.create(node.cluster, random.nextBoolean() ? node.index : node.index + 1)));
        }
    }

    /** While a node is paused, reminders become due, and some are cancelled. */
    private void pause(DeployedNode node) {
        List<EntryName> reminders = requests.dueSoon(node);
        deployment.advance(random.nextInt(1_500));
        deployment.pause(node);
        for (DeployedNode other : deployment.nodes(DeployedNode::serves)) {
            other.application().remove(any(reminders));
            deployment.advance(1);
        }
        deployment.advance(random.nextInt(1_000, 30_000));
        deployment.resume(node);
        deployment.advance(random.nextInt(5_000));
    }

    private void pauseOrResume(DeployedNode node) {
        if (node.isPaused()) {
            deployment.resume(node);
        } else if (node.isUp() && random.nextBoolean()) {
            deployment.suspend(node);
        } else if (node.isUp()) {
            deployment.pause(node);
        }
    }

    /** Foreign nodes get the contacts of the cluster, while they run or with a restart. */
    private void merge() {
        List<DeployedNode> restarted =
                random.nextBoolean() ? deployment.nodes(node -> node.cluster != 0 && node.serves()) : List.of();
        deployment.stop(restarted);
        deployment.merge();
        deployment.start(restarted);
    }

    private List<DeployedNode> clusterOf(DeployedNode one) {
        return deployment.nodes(node -> node.serves() && node.cluster == one.cluster);
    }

    private void ifBelowMaxNodes(Runnable step) {
        if (deployment.nodes(node -> true).size() < MAX_NODES) {
            step.run();
        }
    }

    private void withAny(Consumer<DeployedNode> step) {
        step.accept(any(deployment.nodes(node -> true)));
    }

    private <T> T any(List<T> among) {
        return among.get(random.nextInt(among.size()));
    }
}
