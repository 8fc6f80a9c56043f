package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.spring.boot.liveness.Template.Defect;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lets incidents happen, makes only an ordinary repair, and knows how long the recovery may take. */
final class Operator {

    /** How long the replacement of one pod may take, with its wait for peers and the caches of DNS. */
    private static final Duration PER_REPLICA = Duration.ofMinutes(3);

    private final Cluster cluster;
    private final Setup setup;
    private final Kubelet kubelet;
    private final Controller controller;
    private final SplittableRandom random;

    Operator(Cluster cluster, SplittableRandom random) {
        this.cluster = cluster;
        this.setup = cluster.setup;
        this.kubelet = cluster.kubelet;
        this.controller = cluster.controller;
        this.random = random;
    }

    /** The first rollout, some requests, and what else belongs to the situation. */
    void install(Situation situation) {
        kubelet.dns.hasWildcard = situation == Situation.WILDCARD_RECORD;
        kubelet.dns.prefix = situation == Situation.OTHER_SPELLING ? "::ffff:" : "";
        for (int i = 0; situation == Situation.WORKERS && i < 2; i++) {
            Pod worker = kubelet.create("worker-" + i, controller.template());
            worker.hasProbe = false;
            worker.orphaned = true;
            worker.ready = true;
        }
        cluster.awaitRecovery(PER_REPLICA);
        for (int i = 0; i < 4; i++) {
            cluster.application.request();
            cluster.run(1);
        }
        switch (situation) {
            case ORDINARY, WILDCARD_RECORD, OTHER_SPELLING -> cluster.story.tell("the application is installed");
            case WORKERS -> failedRollout(Defect.UDP_BLOCKED_TO_OLD_PODS);
            case ALL_PODS_DIE -> allPodsDie();
            case DATABASE_ADDED -> databaseAdded();
            case OLD_PODS_RETURN -> oldPodsReturn();
            case UDP_OPENED -> udpOpened();
            case ONE_SEED_NODE, TWO_SEED_NODES, THREE_SEED_NODES -> seedNodesRestart();
        }
    }

    private void seedNodesRestart() {
        // Each node dials its other seed nodes soon after its start, and then no more.
        cluster.run(random.nextInt(20, 90));
        List<Pod> seeds = controller.pods().subList(0, setup.seedNodes());
        for (Pod seed : seeds) {
            seed.ready = false;
            kubelet.stopProcess(seed);
        }
        cluster.run(random.nextInt(4) == 0 ? random.nextInt(300, 600) : random.nextInt(5, 60));
        seeds.forEach(kubelet::startProcess);
        cluster.awaitRecovery(PER_REPLICA);
    }

    private void allPodsDie() {
        for (Pod pod : controller.pods()) {
            kubelet.killMachine(pod);
            kubelet.delete(pod);
        }
        cluster.awaitRecovery(PER_REPLICA);
    }

    private void databaseAdded() {
        int old = controller.template().revision();
        kubelet.crashing.add(old);
        controller.pods().forEach(kubelet::kill);
        controller.rollOut(Defect.NONE);
        kubelet.withDatabase.add(controller.template().revision());
        cluster.run(random.nextInt(40, 70));
        // It then finds tables with which it has been reconciled itself.
        kubelet.kill(any(kubelet.running()).pod);
        cluster.run(random.nextInt(40, 70));
        kubelet.crashing.remove(old);
        recover(backoff());
    }

    private void oldPodsReturn() {
        Template good = controller.template();
        controller.rollOut(random.nextBoolean() ? Defect.UDP_BLOCKED : Defect.UDP_BLOCKED_TO_OLD_PODS);
        kubelet.unhealthy.addAll(List.of(good.revision(), controller.template().revision()));
        cluster.run(Instance.EMPTY_WAIT.toSeconds() + random.nextInt(60, 120));
        kubelet.unhealthy.remove(good.revision());
        cluster.run(kubelet.dns.staleMillis() / 1_000 + 15);
        kubelet.unhealthy.clear();
        cluster.run(random.nextInt(10, 60));
        if (random.nextBoolean()) {
            // A new pod that had kept its marker would now wait no longer than the old ones.
            controller.pods().forEach(kubelet::kill);
            cluster.run(150);
        }
        kubelet.openUdp();
        recover(Duration.ZERO);
    }

    private void udpOpened() {
        controller.rollOut(Defect.UDP_BLOCKED_TO_OLD_PODS);
        cluster.run(random.nextInt(10, 120));
        kubelet.openUdp();
        recover(Duration.ZERO);
    }

    /** Plays an incident in a healthy cluster, and returns the time from its repair until all pods were ready. */
    Duration play(Incident incident) {
        cluster.story.tell("--- " + incident);
        return switch (incident) {
            case CRASH_LOOP -> crashLoop();
            case STUCK_UPDATE -> failedRollout(Defect.NO_IMAGE);
            case DEAD_MACHINE -> deadMachine();
            case ROTATED_PASSWORD -> rotatedPassword();
            case BLOCKED_UDP ->
                failedRollout(random.nextBoolean() ? Defect.UDP_BLOCKED : Defect.UDP_BLOCKED_TO_OLD_PODS);
            case WRONG_COOKIE -> failedRollout(Defect.WRONG_COOKIE);
            case FAILING_DNS -> failingDns();
            case FAILING_REGISTRY -> failingRegistry();
            case PAUSE -> pause();
        };
    }

    private Duration crashLoop() {
        int revision = controller.template().revision();
        kubelet.crashing.add(revision);
        controller.pods().forEach(kubelet::kill);
        cluster.run(random.nextInt(5, 900));
        int repair = random.nextInt(4);
        boolean inPlace = repair < 2;
        if (inPlace) {
            cluster.story.tell("the operator corrects the setting for the existing pods");
            kubelet.crashing.remove(revision);
        } else if (!setup.isDurable()) {
            giveUpAll();
        }
        if (repair > 0) {
            controller.rollOut(Defect.NONE);
        }
        if (inPlace) {
            return recover(Duration.ofMillis(Kubelet.MAX_BACKOFF_MILLIS));
        }
        // The first pod of the correction waits for the members that still crash.
        return recover(setup.statefulSet() && setup.database() ? Duration.ZERO : Instance.EMPTY_WAIT);
    }

    private Duration deadMachine() {
        Pod victim = any(controller.pods());
        kubelet.killMachine(victim);
        boolean onlyCopy = setup.replicas() == 1 && !setup.statefulSet();
        if (onlyCopy && !setup.database()) {
            giveUpAll();
        }
        cluster.run(random.nextInt(60));
        kubelet.delete(victim);
        // A StatefulSet replaces the pod only if it is deleted by force. Its address stays listed all the same.
        victim.orphaned = true;
        return recover(onlyCopy && setup.database() ? Instance.EMPTY_WAIT : Duration.ZERO);
    }

    private Duration failedRollout(Defect defect) {
        Template good = controller.template();
        controller.rollOut(defect);
        boolean restarted = holdRollout(good, defect == Defect.NO_IMAGE, true);
        Template bad = controller.template();
        Duration backoff = backoff();
        boolean undo = random.nextBoolean();
        if (restarted && !undo && !setup.statefulSet()) {
            // For another revision, a Deployment first deletes old pods that are not ready, whatever they hold.
            cluster.await(
                    PER_REPLICA.plus(backoff),
                    () -> controller.pods().stream()
                            .filter(pod -> pod.template.equals(good) && !pod.ready)
                            .findFirst()
                            .map(pod -> "the old pod " + pod + " is not ready"));
        }
        if (undo) {
            controller.undo(good);
        } else {
            controller.rollOut(Defect.NONE);
        }
        if (setup.statefulSet()
                && controller.pods().stream().noneMatch(pod -> pod.template.equals(good) && pod.ready)) {
            // While none serves, a pod with a volume may take over. The repair would then stop as the mistake did.
            controller.pods().stream().filter(pod -> pod.template.equals(bad)).forEach(kubelet::delete);
        }
        long repairedAt = cluster.now();
        if (setup.database() && !setup.statefulSet()) {
            scaleToZeroIfServing(bad, backoff);
        }
        return Duration.ofMillis(cluster.now() - repairedAt).plus(recover(backoff));
    }

    /** A defective pod with a database may take over, even after the repair. Its ReplicaSet would create it again. */
    private void scaleToZeroIfServing(Template bad, Duration backoff) {
        Supplier<Stream<Pod>> defective = () -> controller.pods().stream().filter(pod -> pod.template.equals(bad));
        cluster.await(
                PER_REPLICA.plus(backoff),
                () -> defective.get().anyMatch(pod -> pod.ready)
                        ? Optional.empty()
                        : defective.get().findFirst().map(pod -> pod + " is not replaced"));
        if (defective.get().findAny().isPresent()) {
            cluster.story.tell("the operator scales to 0 and back");
            controller.pods().forEach(kubelet::delete);
        }
    }

    private Duration failingDns() {
        Template good = controller.template();
        cluster.story.tell("DNS fails");
        kubelet.dns.failing = true;
        controller.rollOut(Defect.NONE);
        // With a database, the new pods find their peers in the registry.
        holdRollout(good, false, !setup.database());
        cluster.story.tell("DNS works again");
        kubelet.dns.failing = false;
        cluster.onReady = instance -> {};
        return recover(backoff());
    }

    /** Leaves a rollout in its trouble, sometimes for longer than any wait. Returns whether an old pod restarted. */
    private boolean holdRollout(Template good, boolean alwaysRestart, boolean mustStop) {
        Template bad = controller.template();
        if (mustStop) {
            cluster.onReady = instance -> {
                if (instance.pod.template.equals(bad)) {
                    oldPodThatStops(good)
                            .ifPresent(old -> cluster.story.violate(instance + " is ready without its peer " + old));
                }
            };
        }
        cluster.run(random.nextInt(8) == 0 ? random.nextInt(380, 450) : random.nextInt(10, 70));
        List<Pod> old = controller.pods().stream()
                .filter(pod -> pod.template.equals(good))
                .toList();
        if (old.isEmpty() || !(alwaysRestart || random.nextBoolean())) {
            return false;
        }
        kubelet.kill(any(old));
        cluster.run(random.nextInt(8) == 0 ? random.nextInt(380, 450) : random.nextInt(5, 90));
        return true;
    }

    /**
     * An old pod for which new ones must wait. An empty pod waits also while the old one restarts. One with a volume
     * or a database has the data, and waits only for a pod that DNS has had time to list as ready.
     */
    private Optional<Pod> oldPodThatStops(Template good) {
        long listedSince = cluster.now() - kubelet.dns.staleMillis() - 15_000;
        return controller.pods().stream()
                .filter(pod -> pod.template.equals(good))
                .filter(pod -> !setup.isDurable() || (pod.ready && pod.readySince <= listedSince))
                .findFirst();
    }

    private Duration failingRegistry() {
        Database database = kubelet.database;
        database.down = random.nextBoolean();
        database.registryFailing = true;
        cluster.story.tell(database.down ? "the database fails" : "the registry fails");
        Template good = controller.template();
        controller.rollOut(Defect.NONE);
        holdRollout(good, false, false);
        cluster.story.tell("the database works again");
        Duration backoff = database.down ? Duration.ofMillis(Kubelet.MAX_BACKOFF_MILLIS) : backoff();
        database.down = false;
        database.registryFailing = false;
        return recover(backoff);
    }

    private Duration rotatedPassword() {
        cluster.story.tell("the password of the database changes");
        kubelet.database.password++;
        cluster.run(random.nextInt(30));
        boolean oneStays = !setup.statefulSet() && random.nextInt(3) == 0;
        if (oneStays) {
            Pod stray = any(controller.pods());
            cluster.story.tell(stray + " leaves its controller, and runs on");
            stray.orphaned = true;
        }
        controller.rollOut(Defect.NONE);
        Duration took = recover(Duration.ZERO);
        if (oneStays) {
            // Sometimes for so long that its registration expires.
            cluster.run(random.nextInt(6) == 0 ? random.nextInt(600, 800) : random.nextInt(60));
            controller.rollOut(Defect.NONE);
            Duration again = recover(Duration.ZERO);
            return Seed.longer(took, again);
        }
        return took;
    }

    private Duration pause() {
        controller.rollOut(Defect.NONE);
        cluster.run(random.nextInt(25));
        List<Instance> running = kubelet.running().stream()
                .filter(instance -> instance.pod.isManaged())
                .toList();
        if (running.isEmpty()) {
            return recover(Duration.ZERO);
        }
        Pod pod = any(running).pod;
        long pausedAt = cluster.now();
        // Law 4: a node whose only peer is paused has to leave with its last changes, and must say so.
        kubelet.onStopWithoutHandOver = () -> {
            if (!setup.isDurable() && kubelet.running().stream().noneMatch(Instance::hasBeenSynchronized)) {
                cluster.application.ledger.giveUp(change -> change.acknowledgedAt >= pausedAt);
            }
        };
        kubelet.setPaused(pod, true);
        int seconds = random.nextInt(2, 45);
        cluster.after(seconds, () -> {
            // The liveness probe fails three times, ten seconds apart.
            if (seconds > 30 && !pod.isTerminating()) {
                kubelet.kill(pod);
            } else {
                kubelet.setPaused(pod, false);
            }
        });
        cluster.run(seconds);
        Duration took = recover(Duration.ZERO);
        kubelet.onStopWithoutHandOver = () -> {};
        return took;
    }

    /** The one loss of the design: without volumes or a database, the data of pods that cannot start or are gone. */
    private void giveUpAll() {
        cluster.application.ledger.giveUp(change -> true);
        int mark = cluster.story.logPosition();
        // Law 5.
        cluster.onReady = instance -> {
            if (!cluster.story.hasWarning(mark, "are lost when they are replaced")) {
                cluster.story.violate(instance + " gives up data, and does not say so");
            }
        };
    }

    /** A killed pod may have a long backoff from an earlier incident. New pods must wait for its data. */
    private Duration backoff() {
        return Duration.ofMillis(
                controller.pods().stream().mapToLong(pod -> pod.backoff).max().orElse(0));
    }

    private Duration recover(Duration wait) {
        Duration limit = PER_REPLICA.multipliedBy(setup.replicas()).plus(wait);
        Duration took = cluster.awaitRecovery(waitsForDeadMachine() ? limit.plus(Instance.EMPTY_WAIT) : limit);
        cluster.onReady = instance -> {};
        return took;
    }

    /** Without a member in service, nodes wait for a silent seed node, which may have newer data. */
    private boolean waitsForDeadMachine() {
        return !setup.isDurable()
                && kubelet.pods.stream().anyMatch(pod -> pod.diedAt != Pod.NEVER)
                && kubelet.running().stream().noneMatch(Instance::hasBeenSynchronized);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
