package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.test.internal.memory.VirtualTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One application on the model of Kubernetes, and the passing of its time. */
final class Cluster implements AutoCloseable {

    private static final Duration SECOND = Duration.ofSeconds(1);

    /** How long leaders, the job, due reminders and all data may take once all pods are ready. */
    private static final Duration SETTLING = Duration.ofMinutes(1);

    final Setup setup;
    final Story story;
    final Kubelet kubelet;
    final Controller controller;
    final Application application;

    private final VirtualTime time;

    /** Is called for each process that becomes ready, and may find that too early. */
    Consumer<Instance> onReady = instance -> {};

    Cluster(Setup setup, SplittableRandom random, Path directory, Consumer<String> listener) {
        MemoryNetwork network = new MemoryNetwork(random.nextLong());
        this.setup = setup;
        this.time = network.time();
        this.story = new Story(time, listener);
        this.kubelet = new Kubelet(setup, network, random.split(), story, directory);
        this.controller = new Controller(setup, kubelet, story);
        this.application = new Application(setup, kubelet, time, random.split(), story);
        kubelet.onStart = application::declare;
        kubelet.onFirstReady = instance -> {
            onReady.accept(instance);
            application.requireData(instance);
        };
        story.tell(setup.toString());
        time.after(SECOND.toMillis() / 2, this::tick);
    }

    /** Probes and requests go on while a process stops. */
    private void tick() {
        time.after(SECOND.toMillis(), this::tick);
        kubelet.probe();
        application.tick();
    }

    long now() {
        return time.now();
    }

    /** Runs a task on time, also if a process is stopping then. */
    void after(long seconds, Runnable task) {
        time.after(seconds * 1_000, task);
    }

    void run(long seconds) {
        for (long end = now() + seconds * 1_000; now() < end; ) {
            step();
        }
    }

    /** Ends on a full second, so that half a second lies between a request and a fault. */
    private void step() {
        controller.reconcile();
        kubelet.reconcile();
        time.advance(SECOND.minusMillis(now() % SECOND.toMillis()));
        story.stopIfViolated();
    }

    /** Lets time pass until there is no obstacle, and fails the seed if one outlasts the limit. */
    void await(Duration limit, Supplier<Optional<String>> obstacle) {
        long end = now() + limit.toMillis();
        for (Optional<String> found = obstacle.get(); found.isPresent(); found = obstacle.get()) {
            if (now() >= end) {
                story.violate(found.get() + " after " + limit.toSeconds() + " s");
                story.stopIfViolated();
            }
            step();
        }
    }

    /** Waits until the rollout is complete and the cluster is healthy, and returns how long the rollout took. */
    Duration awaitRecovery(Duration limit) {
        long begun = now();
        await(limit, () -> controller.isComplete() ? Optional.empty() : Optional.of("the rollout is not complete"));
        long complete = now();
        application.busy = false;
        await(SETTLING, () -> application.shortcoming(complete));
        application.busy = true;
        story.tell("the cluster is healthy");
        return Duration.ofMillis(complete - begun);
    }

    @Override
    public void close() {
        story.close();
        kubelet.close();
    }
}
