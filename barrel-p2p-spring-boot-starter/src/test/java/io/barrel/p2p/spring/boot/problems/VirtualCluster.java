package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/** Spring Boot applications on the test kit's in-memory network. Nodes run on the test's thread, in virtual time. */
final class VirtualCluster implements AutoCloseable {

    private static final Duration STEP = Duration.ofMillis(250);
    private static final Duration PATIENCE = Duration.ofMinutes(15);
    private static final InheritableThreadLocal<Instance> current = new InheritableThreadLocal<>();

    final MemoryNetwork network = new MemoryNetwork(1);
    final LogCapture log = new LogCapture(this::loggingInstance);
    final Path directory;

    private final List<Instance> instances = new CopyOnWriteArrayList<>();
    private final List<VirtualDatabase> databases = new ArrayList<>();

    VirtualCluster(Path directory) {
        this.directory = directory;
    }

    /** An instance on a new host, not yet started. Its node is {@code name@test}. */
    Instance add(String name) {
        int number = instances.size() + 1;
        PeerAddress address = new PeerAddress("10.0." + number / 256 + "." + number % 256, 9_100);
        Instance instance = new Instance(this, name, network.host(address));
        instances.add(instance);
        return instance;
    }

    /** Adds an instance and starts it; see {@link Instance#start}. */
    Instance start(String name, String... properties) {
        return add(name).start(properties);
    }

    List<Instance> running() {
        return instances.stream().filter(Instance::isRunning).toList();
    }

    VirtualDatabase newDatabase() {
        VirtualDatabase database = new VirtualDatabase(network.time().clock());
        databases.add(database);
        return database;
    }

    Instant now() {
        return network.time().clock().instant();
    }

    void advance(Duration duration) {
        network.time().advance(duration);
    }

    void after(Duration delay, Runnable task) {
        network.time().after(delay.toMillis(), task);
    }

    void await(String what, BooleanSupplier condition) {
        Instant deadline = now().plus(PATIENCE);
        while (!condition.getAsBoolean()) {
            if (now().isAfter(deadline)) {
                throw new AssertionError("Waited in vain until " + what + ". The log: " + log.lines());
            }
            advance(STEP);
        }
    }

    <T> T join(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        assertThat(network.time().advanceUntil(future::isDone, PATIENCE))
                .as("the stage completes")
                .isTrue();
        return future.join();
    }

    /** Drops all packets between an instance and the others, until the network is healed. */
    void isolate(Instance instance) {
        for (Instance other : instances) {
            network.cut(instance.host, other.host);
            network.cut(other.host, instance.host);
        }
    }

    /** Attributes what the task logs to the instance. */
    void runAs(Instance instance, Runnable task) {
        Instance outer = current.get();
        current.set(instance);
        try {
            task.run();
        } finally {
            current.set(outer);
        }
    }

    /** Empty if the test itself has called a node. */
    private String loggingInstance() {
        return instances.stream()
                .filter(Instance::isOnLoop)
                .findFirst()
                .or(() -> Optional.ofNullable(current.get()))
                .map(instance -> instance.name)
                .orElse("");
    }

    @Override
    public void close() {
        log.close();
        network.heal();
        running().forEach(Instance::stop);
        databases.forEach(VirtualDatabase::close);
    }
}
