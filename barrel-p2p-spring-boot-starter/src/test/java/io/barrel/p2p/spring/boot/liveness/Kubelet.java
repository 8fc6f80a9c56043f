package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.spring.boot.internal.lifecycle.UnreadyReason;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.test.internal.memory.MemoryStore;
import io.barrel.p2p.test.internal.memory.VirtualTime;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Runs pods: starts, probes, restarts and stops their containers, with the times of the shipped manifests. */
final class Kubelet implements AutoCloseable {

    static final long MAX_BACKOFF_MILLIS = 300_000;

    private static final long FIRST_BACKOFF_MILLIS = 10_000;
    private static final long PROBE_SECONDS = 5;
    private static final int FAILURE_THRESHOLD = 3;
    private static final long PRE_STOP_MILLIS = 5_000;

    /** How long the pods of a dead machine count as ready. */
    private static final long MACHINE_GRACE_MILLIS = 40_000;

    /** All pods that DNS lists, oldest first. */
    final List<Pod> pods = new ArrayList<>();

    /** The revisions whose processes crash at their start, before they have a node. */
    final Set<Integer> crashing = new HashSet<>();

    /** The revisions whose probes fail for a reason outside the node. */
    final Set<Integer> unhealthy = new HashSet<>();

    /** The revisions that use the database although the setup has none. */
    final Set<Integer> withDatabase = new HashSet<>();

    final Dns dns;
    final Database database;

    Consumer<Instance> onStart = instance -> {};
    Consumer<Instance> onFirstReady = instance -> {};
    Runnable onStopWithoutHandOver = () -> {};

    private final Setup setup;
    private final MemoryNetwork network;
    private final VirtualTime time;
    private final SplittableRandom random;
    private final Story story;
    private final Path directory;
    private final Map<String, Pod.Volume> volumes = new HashMap<>();

    /** Processes that were killed, and still lock their directories. */
    private final List<Instance> killed = new ArrayList<>();

    private int addresses;
    private boolean udpIsOpen;

    Kubelet(Setup setup, MemoryNetwork network, SplittableRandom random, Story story, Path directory) {
        this.setup = setup;
        this.network = network;
        this.time = network.time();
        this.random = random;
        this.story = story;
        this.directory = directory;
        this.dns = new Dns(time, setup, pods);
        this.database = new Database(time);
    }

    /** Creates a pod with a new address. It gets the volume of an earlier pod of that name. */
    Pod create(String name, Template template) {
        Pod.Volume volume =
                volumes.computeIfAbsent(name, key -> new Pod.Volume(directory.resolve(key), new MemoryStore()));
        addresses++;
        MemoryHost host =
                network.host(new PeerAddress("10.0." + addresses / 256 + "." + addresses % 256, 9_100), volume.store());
        Pod pod = new Pod(name, template, host, volume);
        for (Pod other : pods) {
            if (!udpIsOpen && !template.reaches(other.template)) {
                network.cut(host, other.host);
                network.cut(other.host, host);
            }
        }
        if (template.defect() != Template.Defect.NO_IMAGE) {
            startProcess(pod);
        }
        pods.add(pod);
        story.tell(
                name + " is created with " + template + " at " + host.address().host());
        return pod;
    }

    /** Lets packets pass between all pods, whatever their revision. */
    void openUdp() {
        story.tell("UDP is let through");
        udpIsOpen = true;
        network.heal();
    }

    void delete(Pod pod) {
        pod.stopsAt = time.now() + (pod.instance == null ? 0 : PRE_STOP_MILLIS);
        story.tell(pod + " is deleted");
    }

    /** Kills the process of a pod, which starts again after its backoff. */
    void kill(Pod pod) {
        endProcess(pod);
        setReady(pod, false);
        backOff(pod, "is killed");
    }

    /** Stops the process of a pod gracefully. The pod keeps its address, as a machine does. */
    void stopProcess(Pod pod) {
        Instance instance = pod.instance;
        pod.instance = null;
        if (instance != null) {
            story.tell(pod + " stops");
            int mark = story.logPosition();
            instance.node.stop();
            if (story.hasWarning(mark, "may have the only copy")) {
                story.tell(pod + " says that it may have the only copy");
                onStopWithoutHandOver.run();
            }
        }
    }

    void startProcess(Pod pod) {
        pod.startsAt = time.now() + jvmStartMillis();
    }

    /** The pod never answers again, and DNS lists it for good. */
    void killMachine(Pod pod) {
        endProcess(pod);
        pod.diedAt = time.now();
        pod.startsAt = Pod.NEVER;
        story.tell("the machine of " + pod + " dies");
    }

    void setPaused(Pod pod, boolean paused) {
        story.tell(pod + (paused ? " is paused" : " resumes"));
        pod.paused = paused;
        if (paused) {
            pod.host.pause();
        } else {
            pod.host.resume();
        }
    }

    /** The processes that run and are not paused. */
    List<Instance> running() {
        return pods.stream()
                .filter(pod -> !pod.paused)
                .map(pod -> pod.instance)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Starts and stops the processes that are due. A stop lets time pass. */
    void reconcile() {
        releaseKilled();
        for (Pod pod : List.copyOf(pods)) {
            if (pod.stopsAt <= time.now() && !pod.paused && pod.diedAt == Pod.NEVER) {
                stopProcess(pod);
                pods.remove(pod);
            } else if (pod.startsAt <= time.now() && !pod.isTerminating()) {
                start(pod);
            }
        }
    }

    private void start(Pod pod) {
        // With the store in a database, the starter fails the start if it cannot connect.
        if (crashing.contains(pod.template.revision())
                || (setup.database() && !database.accepts(pod.template.password()))) {
            backOff(pod, "crashes at its start");
            return;
        }
        story.tell(pod + " starts");
        pod.startsAt = Pod.NEVER;
        pod.host.revive();
        boolean usesDatabase = setup.database() || withDatabase.contains(pod.template.revision());
        Instance instance = new Instance(pod, dns.new Client(), seedNodes(), usesDatabase ? database : null);
        pod.instance = instance;
        instance.node.start();
        onStart.accept(instance);
    }

    private List<String> seedNodes() {
        return pods.stream()
                .limit(setup.seedNodes())
                .map(seed -> seed.host.address().toString())
                .toList();
    }

    private void backOff(Pod pod, String event) {
        pod.backoff = Math.min(MAX_BACKOFF_MILLIS, Math.max(FIRST_BACKOFF_MILLIS, 2 * pod.backoff));
        pod.startsAt = time.now() + pod.backoff + jvmStartMillis();
        story.tell(pod + " " + event + ", and backs off for " + pod.backoff / 1_000 + " s");
    }

    private long jvmStartMillis() {
        return random.nextLong(2_000, 10_000);
    }

    private void endProcess(Pod pod) {
        if (pod.instance != null) {
            pod.host.crash();
            killed.add(pod.instance);
        }
        pod.instance = null;
        pod.paused = false;
    }

    private void releaseKilled() {
        while (!killed.isEmpty()) {
            killed.remove(0).node.stop(Duration.ZERO);
        }
    }

    /** Is called each second, also while a process stops. Each pod has a second of its own for its probes. */
    void probe() {
        for (Pod pod : pods) {
            Instance instance = pod.instance;
            if (instance != null) {
                if (!pod.paused) {
                    instance.continueStart();
                }
                if ((time.now() - instance.startedAt) / 1_000 % PROBE_SECONDS == 1) {
                    probe(pod, instance);
                }
            } else if (time.now() - MACHINE_GRACE_MILLIS >= pod.diedAt) {
                setReady(pod, false);
            }
        }
    }

    private void probe(Pod pod, Instance instance) {
        if (!pod.hasProbe) {
            setReady(pod, true);
        } else if (!pod.paused
                && !unhealthy.contains(pod.template.revision())
                && instance.reasons().isEmpty()) {
            pod.failedProbes = 0;
            setReady(pod, true);
            if (!instance.wasReady) {
                instance.wasReady = true;
                onFirstReady.accept(instance);
            }
        } else if (++pod.failedProbes >= FAILURE_THRESHOLD) {
            setReady(pod, false);
        }
    }

    private void setReady(Pod pod, boolean ready) {
        if (pod.ready != ready) {
            pod.ready = ready;
            pod.readySince = time.now();
            story.tell(pod + (ready ? " is ready" : " is not ready"));
        }
    }

    /** Tells the state of each process, with the words that an operator would read. */
    void describe() {
        for (Instance instance : running()) {
            story.tell(instance + " has the reasons "
                    + instance.reasons().stream().map(UnreadyReason::detail).toList() + " and the problems "
                    + instance.node.problems().current());
        }
    }

    @Override
    public void close() {
        pods.forEach(this::endProcess);
        releaseKilled();
    }
}
