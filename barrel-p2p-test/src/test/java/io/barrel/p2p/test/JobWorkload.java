package io.barrel.p2p.test;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.client.schedule.SchedulesClient;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.JobUnattended;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The applications of a simulated cluster that have one job: which occurrence ran where. A run takes virtual time. A
 * node that is started again has the job again on request.
 */
final class JobWorkload implements SimProtocols.Listener {

    static final String JOB = "job";

    private final SimCluster cluster;
    private final Duration takes;
    private final Map<Integer, Application> applications = new HashMap<>();
    private final List<Run> runs = new ArrayList<>();
    private final List<Integer> unattended = new ArrayList<>();

    /** One run: whether it was cut off, and when it ended if not. */
    static final class Run {

        final int node;
        final Occurrence occurrence;
        final long begun;
        long ended = Long.MAX_VALUE;

        Run(int node, Occurrence occurrence, long begun) {
            this.node = node;
            this.occurrence = occurrence;
            this.begun = begun;
        }

        @Override
        public String toString() {
            return occurrence + " at " + node + " from " + begun + " to " + ended;
        }
    }

    JobWorkload(SimCluster cluster, Duration takes) {
        this.cluster = cluster;
        this.takes = takes;
        cluster.protocols().listen(this);
    }

    /** The application of a node begins, and has the job. */
    void start(int node, Recurrence recurrence, JobOptions options) {
        start(node, recurrence, options, occurrence -> {});
    }

    void start(int node, Recurrence recurrence, JobOptions options, Job job) {
        Application application = new Application(node);
        applications.put(node, application);
        application.job = application.client.schedule(JOB, recurrence, options, occurrence -> {
            Run run = new Run(node, occurrence, cluster.now());
            application.run = run;
            runs.add(run);
            job.run(occurrence);
        });
    }

    @Override
    public void notified(int node, StateNotice notice) {
        Application application = applications.get(node);
        if (application != null
                && application.incarnation == cluster.protocols().incarnation(node)) {
            application.client.onNotice(notice);
        }
    }

    @Override
    public void event(int node, NodeEvent event) {
        if (event instanceof JobUnattended) {
            unattended.add(node);
        }
    }

    /** The application of a node does not have the job any more. */
    void close(int node) {
        application(node).job.close();
    }

    private Application application(int node) {
        return Objects.requireNonNull(applications.get(node), "an application");
    }

    /** The nodes that reported that no node has the job. */
    List<Integer> unattended() {
        return unattended;
    }

    /** The run that began last. */
    Run lastRun() {
        return runs.get(runs.size() - 1);
    }

    List<Run> runs() {
        return runs;
    }

    SchedulesClient client(int node) {
        return application(node).client;
    }

    JobStatus status(int node) {
        return client(node).jobs().get(0);
    }

    /** The runs of each occurrence that ran more than once. */
    Map<Instant, List<Run>> duplicates() {
        Map<Instant, List<Run>> byTick = byTick();
        byTick.values().removeIf(all -> all.size() == 1);
        return byTick;
    }

    /** Those of which more than one ended, though no node was paused. */
    List<List<Run>> duplicatesOfCompletedRuns() {
        return duplicates().values().stream()
                .filter(all ->
                        all.stream().filter(run -> run.ended != Long.MAX_VALUE).count() > 1)
                .toList();
    }

    private Map<Instant, List<Run>> byTick() {
        Map<Instant, List<Run>> byTick = new TreeMap<>();
        runs.forEach(run -> byTick.computeIfAbsent(run.occurrence.scheduledFor(), key -> new ArrayList<>())
                .add(run));
        return byTick;
    }

    /** The ticks between the first and the last that ran which did not run to their end. */
    Set<Instant> missing(Recurrence recurrence) {
        Set<Instant> ended = new HashSet<>();
        runs.stream()
                .filter(run -> run.ended != Long.MAX_VALUE)
                .forEach(run -> ended.add(run.occurrence.scheduledFor()));
        TreeSet<Instant> ran = new TreeSet<>(ended);
        Set<Instant> missing = new TreeSet<>();
        for (Instant tick = ran.first(); tick != null && tick.isBefore(ran.last()); tick = recurrence.after(tick)) {
            if (!ended.contains(tick)) {
                missing.add(tick);
            }
        }
        return missing;
    }

    /** The application in one incarnation of a node. Its job thread reports only when the run has taken its time. */
    private final class Application extends SimApplication {

        final SchedulesClient client;
        private @Nullable Run run;
        private ScheduledJob job = new ScheduledJob() {
            @Override
            public String name() {
                return JOB;
            }

            @Override
            public void close() {}
        };
        private boolean atWork;

        Application(int node) {
            super(cluster, node);
            client = new SchedulesClient(
                    () -> Optional.of(this),
                    claims,
                    NoLeases.of(claims),
                    new NotRunning(LoggerFactory.getLogger(JobWorkload.class), Optional::empty));
            client.runOn(task -> soon(() -> {
                atWork = true;
                task.run();
                atWork = false;
            }));
        }

        @Override
        public CompletableFuture<CommandResult> submit(StateCommand command) {
            Run current = atWork ? run : null;
            Duration after = current == null ? Duration.ofMillis(1) : takes;
            cluster.protocols().later(node, incarnation, after, () -> {
                if (current != null) {
                    current.ended = cluster.now();
                }
                cluster.protocols().inject(node, new NodeInput.Execute(command));
            });
            return CompletableFuture.completedFuture(CommandResult.DONE);
        }
    }
}
