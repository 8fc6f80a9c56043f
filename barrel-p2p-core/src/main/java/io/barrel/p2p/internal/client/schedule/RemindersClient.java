package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.lease.Leases;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.PendingWrites;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.internal.state.reminder.ReminderCommand;
import io.barrel.p2p.internal.state.reminder.ReminderNames;
import io.barrel.p2p.internal.state.reminder.ReminderPlanRequest;
import io.barrel.p2p.internal.state.reminder.ReminderTopic;
import io.barrel.p2p.internal.state.reminder.ReminderView;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.LeaseWanted;
import io.barrel.p2p.internal.state.task.OccurrenceState;
import io.barrel.p2p.internal.state.task.ReminderCondition;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.internal.state.task.TaskNotice;
import io.barrel.p2p.internal.state.task.TickPlan;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.JobOperationException;
import io.barrel.p2p.schedule.NotCopiedException;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.RemindersFullException;
import io.barrel.p2p.schedule.TopicStatus;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link Reminders}. Handlers stay registered across restarts of the node.
 *
 * <p>Any thread may call it; the loop delivers the notices, and handlers run on {@code -jobs} threads. The concurrent
 * map of topics is also the lock that keeps their commands in the order of its changes.
 */
public final class RemindersClient implements Reminders, Capability {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.schedule.RemindersClient");

    /** How long a node waits to be synchronized before it answers for a reminder that it does not know. */
    private static final long SYNC_MILLIS = 3_000;

    private final PendingWrites<String, JobState> pending = new PendingWrites<>();
    private final Supplier<Optional<? extends ClaimPort>> running;
    private final DeferredReminderCalls deferred;
    private final Claims claims;
    private final TaskLeases leases;
    private final Executor jobs;
    private final NotRunning notRunning;
    private final FailureReporter failures;
    private final Function<List<ReplicaEntry>, CompletionStage<Void>> copies;
    private final Map<String, TopicHandler> topics = new ConcurrentHashMap<>();
    final RecurrenceReaders readers = new RecurrenceReaders();

    /** The running handlers, including those of topics whose subscription was closed. */
    private final ActiveRuns activeRuns = ActiveRuns.ofReminders();

    private final RunMeters meters;

    private volatile Consumer<Problem> onProblem = problem -> {};
    private volatile boolean paused;
    private volatile boolean handles = true;

    /**
     * Creates a client without handlers.
     *
     * @param jobs calls handlers
     * @param copies replicates entries to the disk of another node
     */
    public RemindersClient(
            Supplier<Optional<? extends ClaimPort>> running,
            Claims claims,
            Leases leases,
            Executor jobs,
            NotRunning notRunning,
            Function<List<ReplicaEntry>, CompletionStage<Void>> copies,
            FailureReporter failures) {
        this.running = running;
        this.deferred = new DeferredReminderCalls(running);
        this.claims = claims;
        this.meters = new RunMeters("barrel.p2p.reminder.", "Reminder runs on this node", running);
        this.leases = new TaskLeases(leases, this::submit, group -> activeRuns.stop(ReminderTopic.NAMES.name(group)));
        this.jobs = jobs;
        this.notRunning = notRunning;
        this.failures = failures;
        this.copies = copies;
    }

    @Override
    public CompletionStage<Void> schedule(String topic, String name, Reminder reminder) {
        ReminderNames.check(topic, name);
        reminder.recurrence().ifPresent(recurrence -> readers.read(recurrence.text()));
        return inOrder(topic, name, reminder.recurrence().isPresent(), () -> scheduleNow(topic, name, reminder));
    }

    private CompletionStage<Void> scheduleNow(String topic, String name, Reminder reminder) {
        String what = "schedule a reminder";
        return change(what, topic, name, node -> {
                    JobState state = reminder.state(node.wallMillis());
                    return pending.add(topic, name, state, node.submit(new ReminderCommand.Set(topic, name, state)));
                })
                .thenCompose(answer -> {
                    if (answer.outcome() != CommandResult.Outcome.DONE) {
                        throw new IllegalStateException("This node could not " + what + "; see its log");
                    }
                    return reminder.isOnTwoNodes() ? copy(topic, name) : CompletableFuture.completedFuture(null);
                });
    }

    /** Throws the {@link IllegalArgumentException} that {@link #schedule} would throw now, and schedules nothing. */
    public void check(Reminder reminder) {
        reminder.recurrence().ifPresent(recurrence -> readers.read(recurrence.text()));
        running.get().ifPresent(node -> reminder.state(node.wallMillis()));
    }

    /** Whether the application handles a topic. */
    public boolean hasHandlers() {
        return !topics.isEmpty();
    }

    /** Changes in two steps, for a transaction. */
    public PreparedReminders prepared() {
        return new PreparedReminders(running, notRunning, pending, deferred, this::copy, failures);
    }

    /** Completes if a neighbour can store the copy of a reminder now; fails as {@link #schedule} would if none can. */
    public CompletionStage<Void> checkCopy() {
        return copies.apply(List.of());
    }

    private CompletionStage<Void> copy(String topic, String name) {
        ScheduleEntry entry = view().map(view -> view.topic(topic).get(name)).orElse(null);
        JobState state = entry == null ? null : entry.state();
        return entry == null || state == null
                ? CompletableFuture.failedFuture(new NotCopiedException("The node has stopped in the meantime"))
                : copies.apply(List.of(ScheduleCodec.encode(entry, state)));
    }

    @Override
    public CompletionStage<Cancelled> cancel(String topic, String name) {
        ReminderNames.check(topic, name);
        return inOrder(topic, name, false, () -> cancelNow(topic, name));
    }

    private <T> CompletionStage<T> inOrder(
            String topic, String name, boolean repeats, Supplier<CompletionStage<T>> call) {
        CompletionStage<T> result = deferred.inOrder(topic, name, repeats, call);
        return failures.watch(Kind.REMINDER, topic, RemindersFullException.class, result);
    }

    private CompletionStage<Cancelled> cancelNow(String topic, String name) {
        JobState before = state(topic, name);
        String what = "cancel a reminder";
        boolean[] conclusive = {true};
        return change(
                        what,
                        topic,
                        name,
                        node -> pending.add(topic, name, JobState.CANCELLED, cancel(node, topic, name, conclusive)))
                .thenApply(answer -> {
                    if (answer.outcome() != CommandResult.Outcome.DONE) {
                        throw new IllegalStateException("This node could not " + what + "; see its log");
                    }
                    if (answer.equals(ReminderCommand.Cancel.UNKNOWN)) {
                        return conclusive[0] ? Cancelled.NOT_FOUND : Cancelled.UNKNOWN;
                    }
                    return before != null && before.runner() != null ? Cancelled.RUNNING : Cancelled.WAITING;
                });
    }

    /** A cancellation that has to wait keeps the time of its call, so that what is scheduled meanwhile stays. */
    private CompletableFuture<CommandResult> cancel(ClaimPort node, String topic, String name, boolean[] conclusive) {
        if (canAnswer(node, topic, name)) {
            return node.submit(new ReminderCommand.Cancel(topic, name));
        }
        long revision = HybridClock.timestamp(node.wallMillis()) - 1;
        return node.awaitSynchronized(SYNC_MILLIS).thenCompose(isSynchronized -> {
            conclusive[0] = isSynchronized;
            return node.submit(new ReminderCommand.Cancel(topic, name, revision));
        });
    }

    /** Whether this node is synchronized, or knows of a reminder. */
    private boolean canAnswer(ClaimPort node, String topic, String name) {
        return replica(node).sync().phase() == SyncView.Phase.SYNCHRONIZED || state(topic, name) != null;
    }

    private static ScheduleReplica replica(ClaimPort node) {
        return node.state(ScheduleReplica.NAME, ScheduleReplica.class);
    }

    @Override
    public CompletionStage<Boolean> fireNow(String topic, String name) {
        ReminderNames.check(topic, name);
        String what = "fire a reminder";
        ReminderCommand fireNow = new ReminderCommand.FireNow(topic, name);
        return change(
                        what,
                        topic,
                        name,
                        node -> canAnswer(node, topic, name)
                                ? node.submit(fireNow)
                                : node.awaitSynchronized(SYNC_MILLIS).thenCompose(isSynchronized -> {
                                    if (!canAnswer(node, topic, name)) {
                                        throw new IllegalStateException("Cannot " + what
                                                + ": this node is not synchronized yet; try again later");
                                    }
                                    return node.submit(fireNow);
                                }))
                .thenApply(answer -> answer.outcome() == CommandResult.Outcome.DONE);
    }

    @Override
    public CompletionStage<Void> interrupt(String topic, String name) {
        ReminderNames.check(topic, name);
        String what = "interrupt the handler of a reminder";
        return change(what, topic, name, node -> node.submit(new ReminderCommand.Interrupt(topic, name)))
                .thenAccept(answer -> JobOperationException.check(answer, what));
    }

    /**
     * Completes with the answer to a command, once what it has changed is on disk.
     *
     * @param what omits the reminder's name, because problems and the errors of jobs show a failure to every viewer
     */
    private CompletableFuture<CommandResult> change(
            String what, String topic, String name, Function<ClaimPort, CompletableFuture<CommandResult>> command) {
        ClaimPort node = running.get().orElse(null);
        if (node == null) {
            notRunning.warn(what + " (" + name + ") of the topic " + topic, notRunning.reason());
            return CompletableFuture.failedFuture(
                    new IllegalStateException(notRunning.message(what + " of the topic " + topic)));
        }
        return command.apply(node).thenCompose(answer -> {
            if (answer.outcome() == CommandResult.Outcome.FULL) {
                throw new RemindersFullException("Cannot " + what + " of the topic " + topic + ": " + answer.detail());
            }
            if (answer.equals(CommandResult.STOPPING)
                    || answer.equals(CommandResult.WRONG_CLOCK)
                    || answer.equals(CommandResult.DISPLACED)) {
                throw new IllegalStateException("Cannot " + what + " of the topic " + topic + ": " + answer.detail());
            }
            return answer.outcome() == CommandResult.Outcome.DONE
                    ? node.awaitStored(ScheduleReplica.NAME).thenApply(stored -> answer)
                    : CompletableFuture.completedFuture(answer);
        });
    }

    private Optional<ReminderView> view() {
        return running.get().map(node -> replica(node).reminders());
    }

    private @Nullable JobState state(String topic, String name) {
        PendingWrites.Write<JobState> pendingWrite = pending.get(topic, name);
        return view().map(view -> pendingWrite == null ? view.get(topic, name) : pendingWrite.value())
                .orElse(null);
    }

    @Override
    public Optional<ReminderStatus> find(String topic, String name) {
        JobState state = state(topic, name);
        if (state == null
                && running.get()
                        .filter(node -> !replica(node).sync().hasBeenSynchronized())
                        .isPresent()) {
            notRunning.warnNotSynchronized("determine whether the topic " + topic + " lacks a reminder");
        }
        return Optional.ofNullable(status(topic, name, state, wall()));
    }

    private static @Nullable ReminderStatus status(String topic, String name, @Nullable JobState state, long wall) {
        return state == null || state.equals(JobState.CANCELLED) ? null : new ReminderStatus(topic, name, state, wall);
    }

    private long wall() {
        return running.get().map(ClaimPort::wallMillis).orElse(0L);
    }

    @Override
    public List<ReminderStatus> list(String topic) {
        return stream(topic).sorted(Comparator.comparing(ReminderStatus::name)).toList();
    }

    /** As {@link #list}, in any order and without a copy. */
    public Stream<ReminderStatus> stream(String topic) {
        long wall = wall();
        return view().map(view -> view.topic(topic)).orElse(Map.of()).values().stream()
                .map(entry -> status(topic, entry.name(), entry.state(), wall))
                .filter(Objects::nonNull);
    }

    @Override
    public TopicStatus status(String topic) {
        ReminderView view = view().orElseGet(ReminderView::new);
        return new TopicStatus(topic, nodes(topic), view.counts(topic, wall()), view.runs(topic));
    }

    @Override
    public Set<String> topics() {
        return view().map(ReminderView::topics).orElse(Set.of());
    }

    @Override
    public List<NodeId> nodes(String topic) {
        return claims.group(ReminderTopic.NAMES.group(topic)).participants().stream()
                .map(Participant::node)
                .toList();
    }

    @Override
    public Subscription handle(String topic, Job handler) {
        return handle(topic, HandlerOptions.DEFAULT, handler);
    }

    @Override
    public Subscription handle(String topic, Duration timeout, Job handler) {
        return handle(topic, HandlerOptions.builder().timeout(timeout).build(), handler);
    }

    @Override
    public Subscription handle(String topic, HandlerOptions options, Job handler) {
        ReminderNames.check(topic);
        if (!handles) {
            return () -> {};
        }
        TopicHandler handled = new TopicHandler(handler, options);
        synchronized (topics) {
            if (topics.putIfAbsent(topic, handled) != null) {
                throw new IllegalArgumentException("This node already handles the topic " + topic);
            }
            announce(topic, handled);
        }
        return () -> {
            synchronized (topics) {
                if (topics.remove(topic, handled)) {
                    submit(new ReminderCommand.Quit(topic));
                }
            }
        };
    }

    /** Makes {@link #handle} leave its topic to other nodes. */
    public void disableHandlers() {
        handles = false;
    }

    /** Sets what observes the runs that begin from now on. */
    public void observeWith(RunObserver observer) {
        activeRuns.observeWith(observer);
    }

    @Override
    public void recurrences(String kind, Function<String, Recurrence> reader) {
        readers.add(kind, reader);
    }

    /**
     * Reads the text of a recurrence.
     *
     * @throws IllegalArgumentException if this node cannot
     */
    public Recurrence recurrence(String text) {
        return readers.read(text);
    }

    private long count(ReminderCondition condition) {
        return view().map(view -> view.count(condition, wall())).orElse(0L);
    }

    @Override
    public void registerChecks(Problems problems) {
        onProblem = problems::found;
        problems.check(this::failedRecurrences);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        meters.bindTo(registry, activeRuns);
        for (ReminderCondition condition : ReminderCondition.values()) {
            Gauge.builder("barrel.p2p.reminder.reminders", this, client -> client.count(condition))
                    .description("Reminders in the cluster, by state")
                    .tag("state", condition.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    private Stream<Problem> failedRecurrences() {
        ReminderView view = view().orElseGet(ReminderView::new);
        return topics.entrySet().stream().flatMap(topic -> topic.getValue().problems(topic.getKey(), view));
    }

    /** Whether this node handles reminders, so that handlers may be running. */
    public boolean isHandling() {
        return !topics.isEmpty() || !activeRuns.isEmpty();
    }

    @Override
    public void onStarted() {
        pending.clear();
        announceAll();
    }

    @Override
    public CompletableFuture<Void> onLeaving() {
        leases.releaseIdle();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onStopped() {
        leases.onStopped();
    }

    /** The node learns of no further handler until {@link #resumeHandlers}. Called before its start, so none fires. */
    public void pauseHandlers() {
        paused = true;
    }

    /** The node learns of all handlers. */
    public void resumeHandlers() {
        paused = false;
        announceAll();
    }

    private void announceAll() {
        synchronized (topics) {
            topics.forEach(this::announce);
        }
    }

    private void announce(String topic, TopicHandler handled) {
        if (!paused) {
            submit(new ReminderCommand.Handle(topic, handled.options));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it does not fail, and there is nothing to wait for
    private void submit(StateCommand command) {
        running.get()
                .ifPresent(node -> node.submit(command).exceptionally(failure -> {
                    log.atDebug().setCause(failure).log("{} was not accepted", command);
                    return CommandResult.DONE;
                }));
    }

    @Override
    public void onNotice(StateNotice notice) {
        if (notice instanceof ReminderPlanRequest request) {
            claims.plan(() -> computePlan(request));
        } else if (notice instanceof LeaseWanted lease && ReminderTopic.NAMES.matches(lease.group())) {
            leases.onWanted(lease.group(), lease.wanted());
        } else if (notice instanceof TaskNotice taskNotice && !taskNotice.isJob()) {
            if (taskNotice instanceof TaskNotice.Run run) {
                begin(run);
            } else if (taskNotice instanceof TaskNotice.Intervene run) {
                activeRuns.intervene(new ActiveRuns.Key(run.topic(), run.name()), run.action());
            } else {
                throw new UnhandledCaseException(taskNotice);
            }
        }
    }

    private void computePlan(ReminderPlanRequest request) {
        TaskDefinition definition = request.definition();
        TopicHandler topic = topics.get(request.topic());
        TickPlan plan = ApplicationCode.<@Nullable TickPlan>call(
                () -> TickPlan.repeated(
                        readers.read(definition.recurrence()),
                        definition.options(),
                        request.due(),
                        request.after(),
                        request.now()),
                failure -> {
                    if (topic != null) {
                        topic.failedPlan =
                                new TopicHandler.FailedPlan(request.name(), definition.recurrence(), failure);
                        topic.problems(request.topic(), view().orElseGet(ReminderView::new))
                                .forEach(onProblem);
                    }
                    return null;
                });
        submit(new ReminderCommand.Planned(request.topic(), request.name(), request.after(), plan));
        if (plan != null && topic != null) {
            topic.onPlanned(request.name());
        }
    }

    private void begin(TaskNotice.Run run) {
        TopicHandler topic = topics.get(run.topic());
        if (topic == null) {
            end(run, RunResult.REQUEUED);
            return;
        }
        OccurrenceState occurrence = run.occurrence();
        Occurrence due = new Occurrence(
                run.topic(),
                run.name(),
                Instant.ofEpochMilli(occurrence.scheduledFor()),
                occurrence.attempt(),
                occurrence.missed(),
                run.definition().payload());
        activeRuns.begin(
                jobs,
                new ActiveRuns.Key(run.topic(), run.name()),
                leases.retain(ReminderTopic.NAMES.group(run.topic()), false),
                run.definition().recurrence().isEmpty() ? due.asOneShot() : due,
                topic.handler,
                meters,
                result -> end(run, result));
    }

    private void end(TaskNotice.Run run, RunResult result) {
        OccurrenceState occurrence = run.occurrence();
        submit(new ReminderCommand.Ended(
                run.topic(), run.name(), occurrence.scheduledFor(), occurrence.attempt(), result));
    }
}
