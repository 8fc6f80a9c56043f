package io.barrel.p2p.replacement;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replaces replicas as an orchestrator does, and compares the new ones with what was acknowledged. No replica may log a
 * warning.
 */
final class Rollout implements AutoCloseable {

    private static final int BATCH = 1_000;

    private final Path directory;
    private final String name;
    private final int keys;
    private final int reminders;
    private final Acknowledgements record = new Acknowledgements();
    private final Clients clients;
    private final List<Replica> all = new ArrayList<>();
    private final List<Replica> serving = new ArrayList<>();

    /** Warnings of replicas that have exited. */
    private final List<String> warnings = new ArrayList<>();

    private final LongSummaryStatistics readyMillis = new LongSummaryStatistics();
    private final LongSummaryStatistics exitMillis = new LongSummaryStatistics();

    Rollout(Path directory, String name, int keys, int reminders) {
        this.directory = directory;
        this.name = name;
        this.keys = keys;
        this.reminders = reminders;
        this.clients = new Clients(record, keys, reminders);
    }

    /**
     * Fills the first replicas, and replaces them under load.
     *
     * @param atOnce how many start together; as many of the oldest get SIGTERM when all of them are ready
     */
    void run(int replicas, int atOnce, int times) throws IOException, InterruptedException, ExecutionException {
        start(1);
        fill("k", keys);
        fill("r", reminders);
        start(replicas - 1);
        clients.start();
        for (int time = 1; time <= times; time++) {
            replace(atOnce);
            judge(time == times ? serving : serving.subList(replicas - atOnce, replicas));
            System.out.println(name + ", " + time + " of " + times + ": " + this);
        }
        assertThat(clients.acknowledgedWhileDraining()).isPositive();
        serving.forEach(replica -> warnings.addAll(replica.warnings()));
        assertThat(warnings).isEmpty();
    }

    private void fill(String prefix, int count) throws IOException, InterruptedException {
        for (int from = 0; from < count; from += BATCH) {
            List<String> names = IntStream.range(from, Math.min(count, from + BATCH))
                    .mapToObj(number -> prefix + number)
                    .toList();
            String lines = names.stream().map(one -> one + "=first").collect(Collectors.joining("\n"));
            assertThat(serving.get(0).change(lines, Duration.ZERO)).isTrue();
            names.forEach(one -> record.acknowledged(one, "first"));
        }
    }

    private List<Replica> start(int count) throws IOException {
        int first = all.size();
        for (int i = 0; i < count; i++) {
            all.add(new Replica(directory, "replica-" + all.size(), Path.of("target/it-logs", name)));
        }
        List<Replica> started = List.copyOf(all.subList(first, all.size()));
        for (Replica replica : started) {
            replica.awaitReady();
            serving.add(replica);
            clients.add(replica);
        }
        return started;
    }

    private void replace(int count) throws IOException, InterruptedException {
        List<Replica> old = List.copyOf(serving.subList(0, count));
        long began = System.nanoTime();
        List<Replica> started = start(count);
        long ready = System.nanoTime();
        old.forEach(Replica::drain);
        for (Replica replica : old) {
            replica.awaitExit();
            serving.remove(replica);
            clients.remove(replica);
            warnings.addAll(replica.warnings());
        }
        readyMillis.accept(TimeUnit.NANOSECONDS.toMillis(ready - began));
        exitMillis.accept(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ready));
        for (Replica replica : serving) {
            old.forEach(gone ->
                    await().atMost(PROCESS_TIMEOUT).pollDelay(Duration.ZERO).until(() -> replica.sawLeaveOf(gone)));
        }
        for (Replica replica : started) {
            // The clients have changed entries meanwhile, but cannot have removed more than half.
            assertThat(replica.entriesInRunner()).isGreaterThan((keys + reminders) / 2);
        }
    }

    /** The old replicas have exited, so waiting lets only the last changes arrive from those that run. */
    private void judge(List<Replica> replicas) throws ExecutionException, InterruptedException {
        Lock pause = clients.pause();
        pause.lock();
        try {
            clients.requireRunning();
            for (Replica replica : replicas) {
                await().atMost(Duration.ofSeconds(90))
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofSeconds(2))
                        .untilAsserted(() ->
                                assertThat(record.violations(replica.entries())).isEmpty());
            }
        } finally {
            pause.unlock();
        }
    }

    @Override
    public String toString() {
        return "%s, %d acknowledged after SIGTERM; ready after %s, exit after %s; %d warnings"
                .formatted(
                        record,
                        clients.acknowledgedWhileDraining(),
                        times(readyMillis),
                        times(exitMillis),
                        warnings.size());
    }

    private static String times(LongSummaryStatistics millis) {
        return "%d ms (%d to %d)".formatted(Math.round(millis.getAverage()), millis.getMin(), millis.getMax());
    }

    @Override
    public void close() {
        clients.close();
        all.forEach(Replica::close);
    }
}
