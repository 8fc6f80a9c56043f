package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scope is turned on in the rolling update that replaces nodes of e3651f1, over QUIC on loopback. */
@Tag("long")
class ScopeUpgradeTests {

    private static final Duration AWAIT_TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path base;

    private final List<Object> running = new ArrayList<>();
    private final List<String> orders = new CopyOnWriteArrayList<>();
    private final List<String> billing = new CopyOnWriteArrayList<>();

    @AfterEach
    void stopAll() {
        List.copyOf(running).forEach(this::stop);
    }

    @Test
    void applicationKeepsOneLeaderAndRunsNoTickTwiceThereAndBack() throws IOException {
        try (ReleasedCore released = new ReleasedCore(Release.V_E3651F1, base.resolve("core"))) {
            Object old = startOld(released, "orders@a", orders);
            awaitWork(List.of(old), orders);

            Object scoped = startScoped("orders@b", orders);
            awaitWork(List.of(old, scoped), orders);
            stop(old);
            awaitWork(List.of(scoped), orders);

            Object back = startOld(released, "orders@c", orders);
            awaitWork(List.of(scoped, back), orders);
            stop(scoped);
            awaitWork(List.of(back), orders);
            stop(back);
        }

        assertThat(orders).doesNotHaveDuplicates();
    }

    @Test
    void applicationWithAScopeIsApartFromAnotherOfTheRelease() throws IOException {
        try (ReleasedCore released = new ReleasedCore(Release.V_E3651F1, base.resolve("core"))) {
            Object old = startOld(released, "billing@a", billing);
            awaitWork(List.of(old), billing);

            Object scoped = startScoped("orders@b", orders);

            awaitWork(List.of(scoped), orders);
            awaitWork(List.of(old), billing);
            stopAll();
        }
    }

    /** Waits for three more ticks, and for a leader. There are never two. */
    private static void awaitWork(List<Object> instances, List<String> runs) {
        int before = runs.size();
        await().atMost(AWAIT_TIMEOUT).pollInterval(Duration.ofMillis(20)).until(() -> {
            long leaders = instances.stream()
                    .filter(instance -> ((BooleanSupplier) instance).getAsBoolean())
                    .count();
            assertThat(leaders).isLessThan(2);
            return leaders == 1 && runs.size() >= before + 3;
        });
    }

    private Object startOld(ReleasedCore released, String name, List<String> runs) {
        Consumer<String> record = runs::add;
        return add(released.create(CleanupProgram.class, name, false, base.resolve(name), contacts(), record));
    }

    private Object startScoped(String name, List<String> runs) {
        return add(new CleanupProgram(name, true, base.resolve(name), contacts(), runs::add));
    }

    private List<String> contacts() {
        return running.stream()
                .map(instance -> ((Supplier<?>) instance).get().toString())
                .toList();
    }

    private Object add(Object instance) {
        running.add(instance);
        await().atMost(AWAIT_TIMEOUT).until(() -> ((IntSupplier) instance).getAsInt() == running.size() - 1);
        return instance;
    }

    private void stop(Object instance) {
        running.remove(instance);
        ((Runnable) instance).run();
    }
}
