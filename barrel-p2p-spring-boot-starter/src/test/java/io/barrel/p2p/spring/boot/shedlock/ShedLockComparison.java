package io.barrel.p2p.spring.boot.shedlock;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.shedlock.TaskRecord.Figures;
import io.barrel.p2p.spring.boot.shedlock.TaskRecord.Task;
import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import io.barrel.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

/**
 * Runs {@link FiveTasks} with ShedLock's JDBC provider and with ours through the same events, and prints the table of
 * benchmarks/evidence/shedlock.md. A measurement of some seven minutes, which the build does not run.
 */
class ShedLockComparison {

    private static final Path DIRECTORY = Path.of("target", "shedlock").toAbsolutePath();
    private static final int INSTANCES = 3;

    /** The time that each instance has in the rolling update, so that it takes as long with both providers. */
    private static final Duration STEP = Duration.ofSeconds(30);

    private static final Duration PHASE = Duration.ofSeconds(40);

    private static final List<Task> TASKS = List.of(
            new Task("outbox", 2_000, 0),
            new Task("cleanup", 5_000, 0),
            new Task("report", 10_000, 3_000),
            new Task("import", 4_000, 1_000));

    private record Phase(String name, long from, long to) {}

    private record Result(TaskRecord record, List<Phase> phases) {

        Figures figures(Task task, int phase) {
            return record.figures(
                    task, phases.get(phase).from(), phases.get(phase).to());
        }
    }

    @Test
    void compare() throws IOException {
        FileSystemUtils.deleteRecursively(DIRECTORY);
        Result table = play("table");
        Result ours = play("starter");

        StringBuilder text = new StringBuilder("""
                | Event | Task | Ticks | Runs: table | starter | Doubles: table | starter | Longest gap, s: table | starter |
                |---|---|---|---|---|---|---|---|---|
                """);
        for (int i = 0; i < ours.phases().size(); i++) {
            Phase phase = ours.phases().get(i);
            for (Task task : TASKS) {
                Figures left = table.figures(task, i);
                Figures right = ours.figures(task, i);
                text.append(String.format(
                        Locale.ROOT,
                        "| %s | `%s` | %d | %d | %d | %d | %d | %.1f | %.1f |%n",
                        phase.name(),
                        task.name(),
                        Math.round((phase.to() - phase.from()) / (double) task.period()),
                        left.runs(),
                        right.runs(),
                        left.doubles(),
                        right.doubles(),
                        left.longestGap() / 1_000.0,
                        right.longestGap() / 1_000.0));
            }
        }
        int left = table.record().runs("digest").size();
        int right = ours.record().runs("digest").size();
        text.append("| all | `digest` | 1 | %d | %d | %d | %d | | |%n".formatted(left, right, left - 1, right - 1));
        Files.writeString(DIRECTORY.resolve("figures.md"), text);
        System.out.println(text);

        assertThat(right).as("runs of digest").isOne();
        for (Task task : TASKS) {
            List<TaskRecord.Run> runs = ours.record().runs(task.name());
            assertThat(runs).as(task.name()).isNotEmpty();
            for (int i = 1; i < runs.size(); i++) {
                assertThat(runs.get(i).begin())
                        .as("a run of %s begins after the one before", task.name())
                        .isGreaterThanOrEqualTo(runs.get(i - 1).end());
            }
        }
    }

    private static Result play(String provider) throws IOException {
        Path directory = Files.createDirectories(DIRECTORY.resolve(provider));
        Deque<ChildProcess> running = new ArrayDeque<>();
        List<Phase> phases = new ArrayList<>();
        try {
            for (int i = 0; i < INSTANCES; i++) {
                start(directory, "old" + i, running);
            }
            // On a multiple of all periods, so that the events meet the same ticks with both providers.
            long from = until((System.currentTimeMillis() + 25_000) / 20_000 * 20_000 + 700);
            for (int i = 0; i < INSTANCES; i++) {
                start(directory, "new" + i, running);
                running.getFirst().stop(Timeouts.PROCESS_TIMEOUT);
                running.removeFirst();
                until(from + (i + 1) * STEP.toMillis());
            }
            from = end("rolling update", from, System.currentTimeMillis(), phases);

            // The oldest instance, which leads the elections if any does.
            running.removeFirst().kill();
            from = end("kill", from, from + PHASE.toMillis(), phases);

            Files.createFile(directory.resolve(FiveTasks.WORK));
            end("busy scheduler", from, from + PHASE.toMillis(), phases);
            return new Result(new TaskRecord(directory.resolve(FiveTasks.RECORD)), phases);
        } finally {
            running.forEach(ChildProcess::close);
        }
    }

    private static long end(String phase, long from, long to, List<Phase> phases) {
        phases.add(new Phase(phase, from, until(to)));
        return to;
    }

    private static long until(long time) {
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> System.currentTimeMillis() >= time);
        return time;
    }

    /** Starts an instance with an empty data directory, and waits until it is ready. */
    private static void start(Path directory, String node, Deque<ChildProcess> running) {
        running.add(Command.lightJava("-Xmx256m")
                .args(
                        FiveTasks.class.getName(),
                        "--node=" + node,
                        "--spring.main.web-application-type=none",
                        "--spring.application.name=shop",
                        "--barrel.p2p.enabled=" + directory.endsWith("starter"),
                        "--barrel.p2p.scope=application",
                        "--barrel.p2p.cookie=cookie-of-the-comparison",
                        "--barrel.p2p.bind-address=127.0.0.1",
                        "--barrel.p2p.listen-port=0",
                        "--barrel.p2p.data-dir=" + directory.resolve(node),
                        "--barrel.p2p.discovery.dir=" + directory.resolve("discovery"))
                .directory(directory)
                .start(directory.resolve(node + ".log")));
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> new TaskRecord(directory.resolve(FiveTasks.RECORD)).isReady(node));
    }
}
