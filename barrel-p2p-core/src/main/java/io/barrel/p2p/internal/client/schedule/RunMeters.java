package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.base.problem.Measurements;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.schedule.Occurrence;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Meters for the duration and the lateness of runs, in any number of registries.
 *
 * <p>Any thread may add a registry to the copy-on-write list that {@code -jobs} threads read.
 */
final class RunMeters {

    private final String prefix;
    private final String description;
    private final Supplier<Optional<? extends ClaimPort>> running;
    private final List<Timers> registries = new CopyOnWriteArrayList<>();

    private final Measurements lateness;
    private final Measurements durations;

    private record Timers(Timer late, Map<RunResult.Kind, Timer> runs) {}

    /**
     * Creates the meters.
     *
     * @param prefix begins their names
     * @param description of the runs
     */
    RunMeters(String prefix, String description, Supplier<Optional<? extends ClaimPort>> running) {
        this.running = running;
        this.prefix = prefix;
        this.description = description;
        this.lateness = new Measurements(prefix + "late");
        this.durations = new Measurements(prefix + "run");
    }

    void bindTo(MeterRegistry registry, ActiveRuns active) {
        Map<RunResult.Kind, Timer> runs = new EnumMap<>(RunResult.Kind.class);
        for (RunResult.Kind kind : RunResult.Kind.values()) {
            runs.put(
                    kind,
                    Timer.builder(durations.name())
                            .description(description)
                            .tag("outcome", kind.label())
                            .register(registry));
        }
        Timer late = Timer.builder(lateness.name())
                .description("Start delay of first attempts on this node")
                .register(registry);
        Gauge.builder(prefix + "overrunning", active, ActiveRuns::overrunning)
                .description(description + " that take too long or ignore an interrupt")
                .register(registry);
        registries.add(new Timers(late, runs));
    }

    /** Runs an occurrence on the calling thread and measures that, or requeues it if the node has stopped meanwhile. */
    RunResult measure(Occurrence occurrence, Supplier<RunResult> run) {
        ClaimPort node = running.get().orElse(null);
        if (node == null) {
            return RunResult.REQUEUED;
        }
        long begun = node.now();
        if (occurrence.attempt() == 1) {
            long scheduledFor = occurrence.scheduledFor().toEpochMilli();
            Duration late = Duration.ofMillis(Math.max(0, node.wallMillis() - scheduledFor));
            registries.forEach(registry -> lateness.record(() -> registry.late().record(late)));
        }
        RunResult result = run.get();
        Duration took = Duration.ofMillis(node.now() - begun);
        for (Timers timers : registries) {
            Timer timer = Objects.requireNonNull(timers.runs().get(result.kind()));
            durations.record(() -> timer.record(took));
        }
        return result;
    }
}
