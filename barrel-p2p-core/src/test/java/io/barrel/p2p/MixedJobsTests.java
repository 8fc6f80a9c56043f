package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.JobOperationException;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ScheduledJob;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs and reminders beside a node of e3651f1 that has run alone, over QUIC on loopback. */
@Tag("long")
class MixedJobsTests {

    private static final Duration AWAIT_TIMEOUT = Duration.ofMinutes(1);
    private static final Recurrence AS_THE_OLD = Recurrence.every(Duration.ofSeconds(2));
    private static final String OLD_THROWS = JobsProgram.TOPIC + "old-throws";
    private static final String NEW_THROWS = JobsProgram.TOPIC + "new-throws";

    private final Set<String> done = ConcurrentHashMap.newKeySet();

    @Test
    @SuppressWarnings("unchecked")
    void definitionsAttemptsAndPausesHoldAsFarAsTheNewNodeCanSeeToIt(@TempDir Path base) throws IOException {
        try (ReleasedCore released = new ReleasedCore(Release.V_E3651F1, base.resolve("core"))) {
            Object program = released.create(JobsProgram.class, "old", base.resolve("old"));
            StateNode old = ((Supplier<StateNode>) program).get();
            BiConsumer<String, Consumer<String>> oldHas = (BiConsumer<String, Consumer<String>>) program;
            try {
                oldHas.accept("changed", name -> done.add("alone"));
                oldHas.accept("same", MixedJobsTests::refuse);
                oldHas.accept(OLD_THROWS, MixedJobsTests::refuse);
                oldHas.accept(NEW_THROWS, done::add);
                eventually(() -> assertThat(done).contains("alone"));

                BarrelP2p node = new StateNodeProgram(
                                "new", base.resolve("new"), List.of(old.contact()), Clock.systemUTC(), 1)
                        .node;
                try {
                    checkDefinitionsAndAttempts(node);
                    checkPauses(node, oldHas);
                } finally {
                    node.stop();
                }
            } finally {
                old.stop();
            }
        }
    }

    private void checkDefinitionsAndAttempts(BarrelP2p node) {
        List<Object> changed = new CopyOnWriteArrayList<>();
        node.schedules().schedule("changed", Recurrence.every(Duration.ofSeconds(1)), changed::add);
        node.schedules()
                .schedule(
                        "same",
                        AS_THE_OLD,
                        JobOptions.builder().timeout(AWAIT_TIMEOUT).build(),
                        run -> done.add("same"));
        node.reminders().handle(OLD_THROWS, run -> done.add(run.job()));
        node.reminders().handle(NEW_THROWS, run -> refuse(run.job()));

        eventually(() -> {
            assertThat(changed).hasSizeGreaterThan(3);
            assertThat(job(node, "changed").nodes()).containsExactly(NodeId.of("new@test"));
            assertThat(job(node, "same").nodes()).hasSize(2);
            assertThat(done).contains("same");
        });

        done.clear();
        for (int i = 0; i < 20; i++) {
            for (String topic : List.of(OLD_THROWS, NEW_THROWS)) {
                assertThat(node.reminders()
                                .schedule(topic, topic + i, Reminder.in(Duration.ZERO))
                                .toCompletableFuture())
                        .succeedsWithin(AWAIT_TIMEOUT);
            }
        }
        eventually(() -> assertThat(done)
                .filteredOn(name -> name.startsWith(JobsProgram.TOPIC))
                .hasSize(40));
    }

    private void checkPauses(BarrelP2p node, BiConsumer<String, Consumer<String>> oldHas) {
        assertThat(node.schedules().pause("same").toCompletableFuture())
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(JobOperationException.class)
                .withMessageContaining("e3651f1 would ignore");

        ScheduledJob paused = node.schedules().schedule("paused", AS_THE_OLD, run -> {});
        eventually(() -> assertThat(node.schedules().pause("paused").toCompletableFuture())
                .succeedsWithin(AWAIT_TIMEOUT));
        try (LogCapture log = new LogCapture("io.barrel.p2p.schedule.SchedulesClient")) {
            oldHas.accept("paused", done::add);
            eventually(() -> assertThat(job(node, "paused").pauseIgnoredBy()).containsExactly(NodeId.of("old@test")));

            paused.close();
            eventually(() -> {
                assertThat(job(node, "paused").pausedSince()).isEmpty();
                assertThat(log.warnings()).anyMatch(line -> line.contains("The job paused is no longer paused"));
            });
        }
    }

    private static void refuse(String name) {
        throw new IllegalStateException("this version cannot handle " + name);
    }

    private static JobStatus job(BarrelP2p node, String name) {
        List<JobStatus> found = node.schedules().jobs().stream()
                .filter(job -> job.name().equals(name))
                .toList();
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(AWAIT_TIMEOUT).untilAsserted(assertion);
    }
}
