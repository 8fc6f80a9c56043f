package io.barrel.p2p.spring.boot.jdbc.faults;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.jdbc.process.ApplicationProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends ten orders and ten changes of the map a second, each to any running process, and records what was acknowledged.
 * Its state belongs to its one thread except while it is paused or stopped.
 */
final class Clients {

    /** A load balancer passes over a process with so many open requests. */
    private static final int MAX_PENDING = 20;

    private static final String ABSENT = "absent";

    /** The orders whose commit was acknowledged. */
    final Set<String> committed = new HashSet<>();

    /** How many requests of each kind had each outcome. */
    final Map<String, Integer> counts = new TreeMap<>();

    private final Deployment deployment;
    private final Random random;
    private final long endMillis;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> load;
    private final List<CompletableFuture<Void>> requests = new ArrayList<>();
    private final List<String> toCancel = new ArrayList<>();

    /** For each key its last acknowledged value, and the later ones whose outcome is unknown. */
    private final Map<String, Set<String>> allowed = new HashMap<>();

    /** The keys without an open request. A key has one request at a time, so that the order of its writes is known. */
    private final List<String> idleKeys = new ArrayList<>();

    private int sequence;
    private volatile boolean paused;

    /** Starts the load. No reminder is due much later than the given time from now. */
    Clients(Deployment deployment, Random random, Duration duration) {
        this.deployment = deployment;
        this.random = random;
        this.endMillis = System.currentTimeMillis() + duration.toMillis();
        this.load = thread.scheduleWithFixedDelay(this::step, 0, 100, TimeUnit.MILLISECONDS);
    }

    private void step() {
        List<ApplicationProcess> available = deployment.running().stream()
                .filter(process -> process.pending() < MAX_PENDING)
                .toList();
        if (paused || available.isEmpty()) {
            return;
        }
        order(any(available));
        if (!toCancel.isEmpty()) {
            cancel(any(available), toCancel.remove(0));
        }
        write(any(available));
    }

    private ApplicationProcess any(List<ApplicationProcess> processes) {
        return processes.get(random.nextInt(processes.size()));
    }

    private void order(ApplicationProcess process) {
        String id = "order" + ++sequence;
        boolean commit = random.nextInt(5) > 0;
        boolean cancel = random.nextInt(4) == 0;
        long due = due(cancel);
        send(process, commit ? "orders" : "orders to roll back", "order " + id + " " + due + " " + commit, done -> {
            if (done && commit) {
                committed.add(id);
                if (cancel) {
                    toCancel.add(id);
                }
            }
        });
    }

    /** Half of the cancellations come well before the reminder's time, the others at any time. */
    private long due(boolean cancel) {
        long wellBefore = Outcomes.WELL_BEFORE.toMillis();
        long delay = random.nextLong(30_000);
        if (cancel) {
            delay = random.nextBoolean() ? wellBefore + delay : random.nextLong(wellBefore);
        }
        long now = System.currentTimeMillis();
        return now + delay < endMillis ? now + delay : now + delay % 10_000;
    }

    private void cancel(ApplicationProcess process, String id) {
        boolean commit = random.nextInt(5) > 0;
        // The table has the outcome.
        send(
                process,
                commit ? "cancellations" : "cancellations to roll back",
                "cancel " + id + " " + commit,
                done -> {});
    }

    /** Most keys are written once only, because a later write would hide the loss of an earlier one. */
    private void write(ApplicationProcess process) {
        boolean again = !idleKeys.isEmpty() && random.nextInt(3) == 0;
        String key = again ? idleKeys.remove(random.nextInt(idleKeys.size())) : "key" + sequence;
        boolean remove = again && random.nextBoolean();
        String value = remove ? ABSENT : "value" + sequence;
        Set<String> values = allowed.computeIfAbsent(key, unused -> new HashSet<>(Set.of(ABSENT)));
        send(process, remove ? "removals" : "puts", remove ? "remove " + key : "put " + key + " " + value, done -> {
            if (done) {
                values.clear();
            }
            values.add(value);
            idleKeys.add(key);
        });
    }

    private void send(ApplicationProcess process, String kind, String command, Consumer<Boolean> acknowledged) {
        Consumer<Boolean> record = done -> {
            counts.merge(kind + (done ? ", acknowledged" : ", failed or unanswered"), 1, Integer::sum);
            acknowledged.accept(done);
        };
        requests.add(process.send(command)
                .handle((answer, failure) -> failure == null)
                .thenAcceptAsync(record, thread));
    }

    /** Ends the load, and waits for the outcome of each request. */
    void stop() throws ExecutionException, InterruptedException {
        if (!load.cancel(false)) {
            load.get();
        }
        pause();
        thread.shutdown();
    }

    /** Sends nothing until {@link #resume}, and waits for the outcome of each request. */
    void pause() throws ExecutionException, InterruptedException {
        paused = true;
        CompletableFuture<?>[] all = thread.submit(() -> requests.toArray(CompletableFuture<?>[]::new))
                .get();
        assertThat(CompletableFuture.allOf(all))
                .as("an outcome of each request")
                .succeedsWithin(PROCESS_TIMEOUT);
    }

    void resume() {
        paused = false;
    }

    /** Returns what makes the map of this moment the expected one again. Both while paused. */
    Runnable mark() {
        Map<String, Set<String>> then = new HashMap<>();
        allowed.forEach((key, values) -> then.put(key, Set.copyOf(values)));
        return () -> allowed.replaceAll((key, values) -> new HashSet<>(then.getOrDefault(key, Set.of(ABSENT))));
    }

    /** As {@link #wrongEntries(ApplicationProcess)}, for all processes that run. */
    List<String> wrongEntries() {
        return deployment.running().stream()
                .flatMap(process -> wrongEntries(process).stream())
                .toList();
    }

    /** The keys for which a process has a value, or none, that contradicts what was acknowledged. */
    List<String> wrongEntries(ApplicationProcess process) {
        Map<String, String> entries = new HashMap<>();
        for (String entry : process.ask("entries").split(" ", -1)) {
            String[] words = entry.split("=", -1);
            entries.put(words[0], words[words.length - 1]);
        }
        List<String> wrong = new ArrayList<>();
        allowed.forEach((key, values) -> {
            String value = entries.getOrDefault(key, ABSENT);
            if (!values.contains(value)) {
                wrong.add(key + " is " + value + " on " + process.name() + ", not " + values);
            }
        });
        entries.keySet().stream()
                .filter(key -> !key.isEmpty() && !allowed.containsKey(key))
                .forEach(key -> wrong.add(key + " is on " + process.name() + ", and no client wrote it"));
        return wrong;
    }
}
