package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.internal.client.schedule.SchedulesClient;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Occurrence;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;

/**
 * Simulated nodes whose jobs and handlers can block and be interrupted in virtual time. Each run has a real thread,
 * which takes turns with the simulator.
 */
final class BlockingJobNodes implements SimProtocols.Listener, AutoCloseable {

    private static final Duration STEP = Duration.ofMillis(100);

    final SimCluster cluster;

    /** The record of all runs, in the order in which they began. */
    final List<Run> runs = new ArrayList<>();

    /** What any node has published. */
    final List<NodeEvent> events = new ArrayList<>();

    private final Map<Integer, Application> applications = new HashMap<>();
    private final List<Worker> workers = new ArrayList<>();
    private final Semaphore simulatorsTurn = new Semaphore(0);
    private boolean closed;

    /** A run. Times are those of the wall clock; {@code ended} is 0 until the code has returned or thrown. */
    static final class Run {
        final int node;
        final Occurrence occurrence;
        final long begun;
        long ended;

        Run(int node, Occurrence occurrence, long begun) {
            this.node = node;
            this.occurrence = occurrence;
            this.begun = begun;
        }

        long tick() {
            return occurrence.scheduledFor().toEpochMilli();
        }

        @Override
        public String toString() {
            return occurrence + " at " + node + " from " + begun + " to " + ended;
        }
    }

    BlockingJobNodes(int nodes) {
        cluster = SimCluster.of(nodes)
                .seed(41)
                .fullStack(SimSettings.DEFAULT)
                .joinedThrough(first())
                .settle(Duration.ofSeconds(25));
        cluster.protocols().listen(this);
    }

    /** The application in the current incarnation of a node. */
    Application at(int node) {
        return applications.compute(
                node, (key, known) -> known != null && known.isAlive() ? known : new Application(node));
    }

    /** Has the runs of some code recorded. */
    Job recorded(int node, Job job) {
        return occurrence -> {
            Run run = new Run(node, occurrence, wall(node));
            runs.add(run);
            try {
                job.run(occurrence);
            } finally {
                run.ended = wall(node);
            }
        };
    }

    long wall(int node) {
        return cluster.protocols().wallMillis(node);
    }

    Run lastRun() {
        return runs.get(runs.size() - 1);
    }

    void advance(long seconds) {
        cluster.settle(Duration.ofSeconds(seconds));
    }

    /** Lets time pass until a condition holds, for two minutes at most. */
    void until(BooleanSupplier condition) {
        for (int step = 0; step < 12_000 && !condition.getAsBoolean(); step++) {
            cluster.settle(Duration.ofMillis(10));
        }
        assertThat(condition.getAsBoolean()).as("awaited after %s", runs).isTrue();
    }

    <T> T await(CompletionStage<T> stage) {
        until(stage.toCompletableFuture()::isDone);
        return stage.toCompletableFuture().join();
    }

    /** Ends the runs of a node as a stop does, then the node. */
    void stop(int node) {
        await(at(node).jobs.retire(true));
        cluster.settle(STEP).stop(node(node));
        until(() -> !cluster.isUp(node));
    }

    /** Starts a node again, with its disk and a new application. */
    Application start(int node) {
        cluster.start(node(node)).settle(Duration.ofMillis(10));
        return at(node);
    }

    /** Blocks a run for some virtual time, as {@link Thread#sleep} does. */
    void work(Duration time) throws InterruptedException {
        long end = cluster.now() + time.toMillis();
        blockWhile(() -> cluster.now() < end && !Thread.currentThread().isInterrupted());
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Blocks a run and ignores interrupts, as a read from a socket does. */
    void blockWhile(BooleanSupplier condition) {
        Worker worker = (Worker) Thread.currentThread();
        while (!closed && condition.getAsBoolean()) {
            cluster.protocols().later(worker.owner.node, worker.owner.incarnation, STEP, worker::takeTurn);
            simulatorsTurn.release();
            worker.turn.acquireUninterruptibly();
        }
    }

    @Override
    public void notified(int node, StateNotice notice) {
        Application application = applications.get(node);
        if (application != null && application.isAlive()) {
            application.jobs.onNotice(notice);
            application.reminders.onNotice(notice);
        }
    }

    @Override
    public void event(int node, NodeEvent event) {
        events.add(event);
    }

    @Override
    public void answered(int node, StateCommand command, CommandResult answer) {
        Application application = applications.get(node);
        CompletableFuture<CommandResult> open = application == null ? null : application.open.remove(command);
        if (application != null && open != null) {
            application.soon(() -> open.complete(answer));
        }
    }

    @Override
    public void close() {
        closed = true;
        List.copyOf(workers).forEach(Worker::takeTurn);
    }

    private final class Worker extends Thread {
        final Application owner;
        final Semaphore turn = new Semaphore(0);
        private final Runnable task;

        Worker(Application owner, Runnable task) {
            this.owner = owner;
            this.task = task;
            setDaemon(true);
        }

        void takeTurn() {
            turn.release();
            simulatorsTurn.acquireUninterruptibly();
        }

        @Override
        public void run() {
            turn.acquireUninterruptibly();
            try {
                task.run();
            } finally {
                workers.remove(this);
                simulatorsTurn.release();
            }
        }
    }

    /** The clients of one incarnation of a node. */
    final class Application extends SimApplication {

        final SchedulesClient jobs = new SchedulesClient(
                () -> Optional.of(this),
                claims,
                NoLeases.of(claims),
                new NotRunning(LoggerFactory.getLogger(BlockingJobNodes.class), Optional::empty));
        final RemindersClient reminders = new RemindersClient(
                () -> Optional.of(this),
                claims,
                NoLeases.of(claims),
                jobs::execute,
                new NotRunning(LoggerFactory.getLogger(BlockingJobNodes.class), Optional::empty),
                entry -> CompletableFuture.completedFuture(null),
                new FailureReporter(new Problems(() -> 0)));
        private final MeterRegistry meters = new SimpleMeterRegistry();
        private final IdentityHashMap<StateCommand, CompletableFuture<CommandResult>> open = new IdentityHashMap<>();

        Application(int node) {
            super(cluster, node);
            claims.onStarted();
            jobs.bindTo(meters);
            reminders.bindTo(meters);
            jobs.runOn(task -> soon(() -> {
                Worker worker = new Worker(this, task);
                workers.add(worker);
                worker.start();
                worker.takeTurn();
            }));
        }

        /** The only job. */
        JobStatus job() {
            return jobs.jobs().get(0);
        }

        double gauge(String name, String... tags) {
            return Objects.requireNonNull(
                            meters.find("barrel.p2p." + name).tags(tags).gauge(), name)
                    .value();
        }

        @Override
        public CompletableFuture<CommandResult> submit(StateCommand command) {
            CompletableFuture<CommandResult> answer = new CompletableFuture<>();
            open.put(command, answer);
            soon(() -> cluster.protocols().inject(node, new NodeInput.Execute(command)));
            return answer;
        }
    }
}
