package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.internal.state.task.RunResult;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Meters for the duration and the lateness of runs, in any number of registries. Any thread. */
final class RunMeters {

    private final String prefix;
    private final String description;
    private final ActiveRuns active;
    private final List<Timers> registries = new CopyOnWriteArrayList<>();

    private record Timers(Timer late, Map<RunResult.Kind, Timer> runs) {}

    /**
     * Creates the meters.
     *
     * @param prefix begins their names
     * @param description of the runs
     */
    RunMeters(String prefix, String description, ActiveRuns active) {
        this.active = active;
        this.prefix = prefix;
        this.description = description;
    }

    void bindTo(MeterRegistry registry) {
        Map<RunResult.Kind, Timer> runs = new EnumMap<>(RunResult.Kind.class);
        for (RunResult.Kind kind : RunResult.Kind.values()) {
            runs.put(
                    kind,
                    Timer.builder(prefix + "run")
                            .description(description)
                            .tag("outcome", kind.label())
                            .register(registry));
        }
        Timer late = Timer.builder(prefix + "late")
                .description("Start delay of first attempts on this node")
                .register(registry);
        Gauge.builder(prefix + "overrunning", active, ActiveRuns::overrunning)
                .description(description + " that take too long or ignore an interrupt")
                .register(registry);
        registries.add(new Timers(late, runs));
    }

    /**
     * Runs an occurrence on the calling thread, and measures that.
     *
     * @param node provides the clocks
     * @param scheduledFor its time, in milliseconds since 1970
     * @param attempt the number of the attempt, from 1
     */
    RunResult measure(ClaimPort node, long scheduledFor, int attempt, Supplier<RunResult> run) {
        long begun = node.now();
        if (attempt == 1) {
            Duration late = Duration.ofMillis(Math.max(0, node.wallMillis() - scheduledFor));
            registries.forEach(registry -> registry.late().record(late));
        }
        RunResult result = run.get();
        ran(result, Duration.ofMillis(node.now() - begun));
        return result;
    }

    private void ran(RunResult result, Duration took) {
        registries.forEach(registry -> {
            Timer timer = registry.runs().get(result.kind());
            if (timer != null) {
                timer.record(took);
            }
        });
    }
}
