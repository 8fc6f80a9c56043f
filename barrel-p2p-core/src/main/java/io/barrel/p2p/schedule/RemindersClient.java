package io.barrel.p2p.schedule;

import io.barrel.p2p.capability.Capability;
import io.barrel.p2p.claim.ClaimPort;
import io.barrel.p2p.claim.Claims;
import io.barrel.p2p.claim.GroupView.Participant;
import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.error.NotRunning;
import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.replica.PendingWrites;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.SyncView;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Implements {@link Reminders}. Handlers stay registered across restarts of the node. Any thread. */
public final class RemindersClient implements Reminders, Capability {

    private static final Logger log = LoggerFactory.getLogger(RemindersClient.class);

    /** How long a node waits to be synchronized before it answers for a reminder that it does not know. */
    private static final long SYNC_MILLIS = 3_000;

    private final PendingWrites<String, JobState> pending = new PendingWrites<>();
    private final Supplier<Optional<? extends ClaimPort>> running;
    private final Claims claims;
    private final Executor jobs;
    private final NotRunning notRunning;
    private final Function<ReplicaEntry, CompletionStage<Void>> copies;
    private final Map<String, HandledTopic> topics = new ConcurrentHashMap<>();
    private final RecurrenceReaders readers = new RecurrenceReaders();

    /** The running handlers, including those of topics whose subscription was closed. */
    private final ActiveRuns atWork = ActiveRuns.ofReminders();

    private final ReminderMeters meters = new ReminderMeters(this::count, atWork);

    /**
     * Creates a client without handlers.
     *
     * @param jobs calls handlers
     * @param copies replicates an entry to the disk of another node
     */
    public RemindersClient(
            Supplier<Optional<? extends ClaimPort>> running,
            Claims claims,
            Executor jobs,
            NotRunning notRunning,
            Function<ReplicaEntry, CompletionStage<Void>> copies) {
        this.running = running;
        this.claims = claims;
        this.jobs = jobs;
        this.notRunning = notRunning;
        this.copies = copies;
    }

    @Override
    public CompletionStage<Void> schedule(String topic, String name, Reminder reminder) {
        ReminderNames.check(topic, name);
        reminder.recurrence().ifPresent(recurrence -> readers.read(recurrence.text()));
        String what = "schedule the reminder " + name;
        return change(what, topic, node -> {
                    JobState state = reminder.state(node.wallMillis());
                    return pending.add(topic, name, state, node.tell(new ReminderCommand.Set(topic, name, state)));
                })
                .thenCompose(answer -> {
                    if (answer.outcome() != Answer.Outcome.DONE) {
                        throw new IllegalStateException("This node could not " + what + "; see its log");
                    }
                    return reminder.isOnTwoNodes() ? copy(topic, name) : CompletableFuture.completedFuture(null);
                });
    }

    /** Throws the {@link IllegalArgumentException} that {@link #schedule} would throw now for a reminder, and schedules nothing. */
    public void check(Reminder reminder) {
        reminder.recurrence().ifPresent(recurrence -> readers.read(recurrence.text()));
        running.get().ifPresent(node -> reminder.state(node.wallMillis()));
    }

    private CompletionStage<Void> copy(String topic, String name) {
        ScheduleEntry entry = view().map(view -> view.topic(topic).get(name)).orElse(null);
        JobState state = entry == null ? null : entry.state();
        return entry == null || state == null
                ? CompletableFuture.failedFuture(new NotCopiedException("The node has stopped in the meantime"))
                : copies.apply(ScheduleCodec.encode(entry, state));
    }

    @Override
    public CompletionStage<Cancelled> cancel(String topic, String name) {
        ReminderNames.check(topic, name);
        JobState before = state(topic, name);
        String what = "cancel the reminder " + name;
        boolean[] sure = {true};
        return change(
                        what,
                        topic,
                        node -> pending.add(topic, name, JobState.CANCELLED, cancel(node, topic, name, sure)))
                .thenApply(answer -> {
                    if (answer.outcome() != Answer.Outcome.DONE) {
                        throw new IllegalStateException("This node could not " + what + "; see its log");
                    }
                    if (answer.equals(ReminderCommand.Cancel.UNKNOWN)) {
                        return sure[0] ? Cancelled.NOT_FOUND : Cancelled.UNKNOWN;
                    }
                    return before != null && before.runner() != null ? Cancelled.RUNNING : Cancelled.WAITING;
                });
    }

    /** A cancellation that has to wait keeps the time of its call, so that what is scheduled meanwhile stays. */
    private CompletableFuture<Answer> cancel(ClaimPort node, String topic, String name, boolean[] sure) {
        if (canAnswer(node, topic, name)) {
            return node.tell(new ReminderCommand.Cancel(topic, name));
        }
        long revision = HybridClock.stamp(node.wallMillis()) - 1;
        return node.awaitSynchronized(SYNC_MILLIS).thenCompose(isSynchronized -> {
            sure[0] = isSynchronized;
            return node.tell(new ReminderCommand.Cancel(topic, name, revision));
        });
    }

    /** Whether this node is synchronized, or knows of a reminder. */
    private boolean canAnswer(ClaimPort node, String topic, String name) {
        return replica(node).sync().phase() == SyncView.Phase.SYNCHRONIZED || state(topic, name) != null;
    }

    private static ScheduleReplica replica(ClaimPort node) {
        return node.part(ScheduleReplica.NAME, ScheduleReplica.class);
    }

    @Override
    public CompletionStage<Boolean> comeNow(String topic, String name) {
        ReminderNames.check(topic, name);
        String what = "have the reminder " + name + " come";
        ReminderCommand hurry = new ReminderCommand.Hurry(topic, name);
        return change(
                        what,
                        topic,
                        node -> canAnswer(node, topic, name)
                                ? node.tell(hurry)
                                : node.awaitSynchronized(SYNC_MILLIS).thenCompose(isSynchronized -> {
                                    if (!canAnswer(node, topic, name)) {
                                        throw new IllegalStateException("Cannot " + what
                                                + ": this node is not synchronized yet; try again later");
                                    }
                                    return node.tell(hurry);
                                }))
                .thenApply(answer -> answer.outcome() == Answer.Outcome.DONE);
    }

    @Override
    public CompletionStage<Void> interrupt(String topic, String name) {
        ReminderNames.check(topic, name);
        String what = "interrupt the handler of the reminder " + name;
        return change(what, topic, node -> node.tell(new ReminderCommand.Interrupt(topic, name)))
                .thenAccept(answer -> JobOperationException.check(answer, what));
    }

    /** Completes with the answer to a command, once what it has changed is on disk. */
    private CompletableFuture<Answer> change(
            String what, String topic, Function<ClaimPort, CompletableFuture<Answer>> command) {
        ClaimPort node = running.get().orElse(null);
        if (node == null) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException(notRunning.cannotUnheard(what + " of the topic " + topic)));
        }
        return command.apply(node).thenCompose(answer -> {
            if (answer.outcome() == Answer.Outcome.FULL) {
                throw new RemindersFullException("Cannot " + what + " of the topic " + topic + ": " + answer.detail());
            }
            if (answer.equals(Answer.STOPPING)) {
                throw new IllegalStateException("Cannot " + what + " of the topic " + topic + ": " + answer.detail());
            }
            return answer.outcome() == Answer.Outcome.DONE
                    ? node.stored(ScheduleReplica.NAME).thenApply(stored -> answer)
                    : CompletableFuture.completedFuture(answer);
        });
    }

    private Optional<ReminderView> view() {
        return running.get().map(node -> replica(node).reminders());
    }

    private @Nullable JobState state(String topic, String name) {
        PendingWrites.Write<JobState> own = pending.get(topic, name);
        return view().map(view -> own == null ? view.get(topic, name) : own.value())
                .orElse(null);
    }

    @Override
    public Optional<ReminderStatus> find(String topic, String name) {
        JobState state = state(topic, name);
        if (state == null
                && running.get()
                        .filter(node -> !replica(node).sync().hasBeenSynchronized())
                        .isPresent()) {
            notRunning.notSynchronized("tell whether the topic " + topic + " lacks a reminder");
        }
        return status(topic, name, state);
    }

    private Optional<ReminderStatus> status(String topic, String name, @Nullable JobState state) {
        return state == null || state.equals(JobState.CANCELLED)
                ? Optional.empty()
                : Optional.of(new ReminderStatus(topic, name, state, wall()));
    }

    private long wall() {
        return running.get().map(ClaimPort::wallMillis).orElse(0L);
    }

    @Override
    public List<ReminderStatus> list(String topic) {
        return view().map(view -> view.topic(topic)).orElse(Map.of()).values().stream()
                .flatMap(entry -> status(topic, entry.name(), entry.state()).stream())
                .sorted(Comparator.comparing(ReminderStatus::name))
                .toList();
    }

    @Override
    public TopicStatus status(String topic) {
        ReminderView view = view().orElseGet(ReminderView::new);
        return new TopicStatus(topic, nodes(topic), view.topic(topic).values(), view.runs(topic), wall());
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
        return handle(topic, new HandledTopic(handler, 0));
    }

    @Override
    public Subscription handle(String topic, Duration timeout, Job handler) {
        return handle(
                topic,
                new HandledTopic(
                        handler, JobOptions.builder().timeout(timeout).build().timeoutMillis()));
    }

    private Subscription handle(String topic, HandledTopic handled) {
        ReminderNames.check(topic);
        if (topics.putIfAbsent(topic, handled) != null) {
            throw new IllegalArgumentException("This node already handles the topic " + topic);
        }
        tell(new ReminderCommand.Handle(topic, handled.timeoutMillis));
        return () -> {
            if (topics.remove(topic, handled)) {
                tell(new ReminderCommand.Quit(topic));
            }
        };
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
        long wall = wall();
        return view().map(view -> view.states()
                        .filter(state -> ReminderCondition.of(state, wall) == condition)
                        .count())
                .orElse(0L);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        meters.bindTo(registry);
    }

    /** Whether this node handles reminders, so that handlers may be running. */
    public boolean isHandling() {
        return !topics.isEmpty() || !atWork.isEmpty();
    }

    @Override
    public void onStarted() {
        pending.clear();
        topics.forEach((topic, handled) -> tell(new ReminderCommand.Handle(topic, handled.timeoutMillis)));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it does not fail, and there is nothing to wait for
    private void tell(ReminderCommand command) {
        running.get()
                .ifPresent(node -> node.tell(command).exceptionally(failure -> {
                    log.atDebug().setCause(failure).log("{} was not taken", command);
                    return Answer.DONE;
                }));
    }

    @Override
    public void onNotice(PartNotice notice) {
        if (notice instanceof ReminderPlanRequest request) {
            plan(request);
        } else if (notice instanceof TaskNotice of && !of.isJob()) {
            if (of instanceof TaskNotice.Run run) {
                begin(run);
            } else if (of instanceof TaskNotice.Intervene run) {
                atWork.intervene(new ActiveRuns.Key(run.topic(), run.name()), run.intervention());
            } else {
                throw new UnhandledCaseException(of);
            }
        }
    }

    private void plan(ReminderPlanRequest asked) {
        try {
            claims.execute(() -> answer(asked));
        } catch (RejectedExecutionException e) {
            // The plan is requested again later.
            log.atDebug().setCause(e).log("There are too many tasks, or the node stops");
        }
    }

    private void answer(ReminderPlanRequest asked) {
        Declaration of = asked.declaration();
        try {
            Plan plan =
                    Plan.repeated(readers.read(of.recurrence()), of.options(), asked.due(), asked.after(), asked.now());
            tell(new ReminderCommand.Planned(asked.topic(), asked.name(), asked.after(), plan));
        } catch (RuntimeException | LinkageError e) {
            tell(new ReminderCommand.Planned(asked.topic(), asked.name(), asked.after(), null));
            HandledTopic topic = topics.get(asked.topic());
            log.atLevel(topic != null && topic.isToReport(asked.now()) ? Level.ERROR : Level.DEBUG)
                    .setCause(e)
                    .addKeyValue("topic", asked.topic())
                    .log("The recurrence of the reminder {} failed, so it does not come on this node", asked.name());
        }
    }

    private void begin(TaskNotice.Run run) {
        HandledTopic topic = topics.get(run.topic());
        if (topic == null) {
            end(run, Result.PUT_BACK);
            return;
        }
        Turn turn = run.turn();
        atWork.begin(
                jobs,
                new ActiveRuns.Key(run.topic(), run.name()),
                new Occurrence(
                        run.topic(),
                        run.name(),
                        Instant.ofEpochMilli(turn.scheduledFor()),
                        turn.attempt(),
                        turn.missed(),
                        run.declaration().payload()),
                topic.handler,
                // Without a node, it has stopped in the meantime.
                work -> running.get()
                        .map(node -> meters.runs().measure(node, turn.scheduledFor(), turn.attempt(), work))
                        .orElse(Result.PUT_BACK),
                result -> end(run, result));
    }

    private void end(TaskNotice.Run run, Result result) {
        Turn turn = run.turn();
        tell(new ReminderCommand.Ended(run.topic(), run.name(), turn.scheduledFor(), turn.attempt(), result));
    }
}
