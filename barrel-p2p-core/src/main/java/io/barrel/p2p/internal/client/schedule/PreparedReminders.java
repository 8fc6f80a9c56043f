package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.base.clock.NodeClock;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.PendingWrites;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateGateway;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.internal.state.reminder.ApplyCommand;
import io.barrel.p2p.internal.state.reminder.CheckCommand;
import io.barrel.p2p.internal.state.reminder.ReminderHold;
import io.barrel.p2p.internal.state.reminder.ReminderNames;
import io.barrel.p2p.internal.state.reminder.ReminderScheduler;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.Redefinition;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.internal.state.task.TickPlan;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.RemindersFullException;
import io.barrel.p2p.wire.MalformedInputException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes reminders in two steps, for a transaction: one node prepares the entry, and any node applies it. Applying is
 * idempotent, because the entry has its version and its times already. Any thread but the loop.
 */
public final class PreparedReminders {

    private static final Duration LOOP_TIMEOUT = Duration.ofSeconds(10);

    /** Longer than it takes to find that a database is down, or that no neighbour stores a copy. */
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(20);

    private final Supplier<Optional<? extends ClaimPort>> running;
    private final NotRunning notRunning;
    private final FailureReporter failures;
    private final PendingWrites<String, JobState> pending;
    private final DeferredReminderCalls deferred;
    private final BiFunction<String, String, CompletionStage<Void>> copies;

    /**
     * A change of a reminder.
     *
     * @param reminder what is scheduled; null for a cancellation
     */
    public record Change(
            String topic, String name, @Nullable Reminder reminder) {

        /** The change as exceptions and problems name it. They omit the name, which not every reader may see. */
        public String what() {
            return (reminder == null ? "cancel" : "schedule") + " a reminder of the topic " + topic;
        }

        /** Whether it is complete only when it is on a second node. */
        public boolean needsCopy() {
            return reminder != null && reminder.isOnTwoNodes();
        }

        /** The change as the log names it. */
        public String forLog() {
            return (reminder == null ? "cancel" : "schedule") + " the reminder " + name + " of the topic " + topic;
        }
    }

    /**
     * A change that has no effect yet.
     *
     * @param state the state of the reminder in the entry
     * @param found what the reminder was doing before
     */
    public record Prepared(ReplicaEntry entry, JobState state, Cancelled found) {}

    /**
     * An entry that is in the memory of a node.
     *
     * @param node the run of the node that has it; a later one may have lost it
     * @param isNew false if the node had it already, or a later one
     */
    public record Applied(StateGateway node, boolean isNew) {}

    PreparedReminders(
            Supplier<Optional<? extends ClaimPort>> running,
            NotRunning notRunning,
            PendingWrites<String, JobState> pending,
            DeferredReminderCalls deferred,
            BiFunction<String, String, CompletionStage<Void>> copies,
            FailureReporter failures) {
        this.running = running;
        this.notRunning = notRunning;
        this.failures = failures;
        this.pending = pending;
        this.deferred = deferred;
        this.copies = copies;
    }

    /**
     * Checks that the cluster has capacity for a change. Waits for the loop only near a limit.
     *
     * @throws RemindersFullException if it has none
     * @throws IllegalStateException if the node does not run
     */
    public void checkCapacity(Change change) {
        ClaimPort node = node(change);
        ScheduleReplica replica = replica(node);
        Reminder reminder = change.reminder();
        long free = replica.sync().memory().max() - replica.sync().memory().used();
        if (reminder != null && (!replica.reminders().isBelowLimits() || free < ReplicaEntry.MAX_VALUE)) {
            check(node, change, reminder.state(node.wallMillis()));
        }
    }

    /** Reports a change that has failed after its commit. */
    public void onFailed(Change change, String message, Throwable cause) {
        failures.callFailed(Kind.REMINDER, change.topic(), new IllegalStateException(message, cause));
    }

    private void check(ClaimPort node, Change change, JobState state) {
        requireDone(change, await(node.submit(new CheckCommand(change.topic(), change.name(), state)), LOOP_TIMEOUT));
    }

    static void requireDone(Change change, CommandResult answer) {
        if (answer.outcome() != CommandResult.Outcome.DONE) {
            String message = "Cannot " + change.what() + ": " + answer.detail();
            throw answer.outcome() == CommandResult.Outcome.FULL
                    ? new RemindersFullException(message)
                    : new IllegalStateException(message);
        }
    }

    /**
     * Prepares a change as of now. Waits for the loop only if this thread has just changed the same reminder, and
     * with a repeating one until the node has read its shared store.
     *
     * @param earlier the change of the same reminder that is to be applied before this one, if any
     * @throws IllegalStateException if the node does not run
     */
    public Prepared prepare(Change change, @Nullable Prepared earlier) {
        ClaimPort node = node(change);
        awaitTurn(change);
        boolean isPending = pending.get(change.topic(), change.name()) != null && node.canWait();
        if (isPending || node.clockStatus() == NodeClock.Status.WRONG) {
            // A pending write gets its timestamp on the loop, and this change needs a later timestamp. A wrong clock
            // fails here.
            check(node, change, JobState.CANCELLED);
        }
        ScheduleReplica replica = replica(node);
        JobState known = earlier == null ? replica.reminders().get(change.topic(), change.name()) : earlier.state();
        boolean isSynchronized = isSynchronized(node);
        Instant now = node.wallTime();
        Reminder reminder = change.reminder();
        JobState state = reminder == null
                ? JobState.CANCELLED
                : Redefinition.scheduled(known, reminder.state(now.toEpochMilli()), isSynchronized);
        return new Prepared(
                replica.prepare(change.topic(), change.name(), state, now), state, found(known, isSynchronized));
    }

    private void awaitTurn(Change change) {
        Reminder reminder = change.reminder();
        boolean repeats = reminder != null && reminder.recurrence().isPresent();
        CompletableFuture<Boolean> turn = deferred.inOrder(
                        change.topic(), change.name(), repeats, () -> CompletableFuture.completedFuture(true))
                .toCompletableFuture();
        if (!turn.isDone() || turn.isCompletedExceptionally()) {
            await(turn, DeferredReminderCalls.TIMEOUT.plus(LOOP_TIMEOUT));
        }
    }

    private static Cancelled found(@Nullable JobState known, boolean isSynchronized) {
        if (known == null) {
            return isSynchronized ? Cancelled.NOT_FOUND : Cancelled.UNKNOWN;
        }
        if (ReminderScheduler.pendingCount(known) == 0) {
            return Cancelled.NOT_FOUND;
        }
        return known.isRunning() ? Cancelled.RUNNING : Cancelled.WAITING;
    }

    /** A prepared reminder; empty for a cancellation. */
    public Optional<ReminderStatus> status(Change change, Prepared prepared) {
        return running.get()
                .filter(node -> change.reminder() != null)
                .map(node -> new ReminderStatus(change.topic(), change.name(), prepared.state(), node.wallMillis()));
    }

    /**
     * Begins to store a prepared reminder so that it does not fire yet, if its name has no pending one.
     *
     * @throws IllegalStateException if the node does not run
     */
    public HeldReminder hold(Change change, Prepared prepared) {
        long following = Optional.ofNullable(change.reminder())
                .flatMap(Reminder::recurrence)
                .map(recurrence -> TickPlan.next(recurrence, prepared.state().due()))
                .orElse(0L);
        return new HeldReminder(node(change), change, new ReminderHold(prepared.entry(), following));
    }

    /** Applies what this node has prepared; this thread reads it at once. Fails as {@link #apply(ReplicaEntry)}. */
    public CompletableFuture<Applied> apply(Change change, Prepared prepared) {
        return pending.add(change.topic(), change.name(), prepared.state(), submit(prepared.entry()));
    }

    /**
     * Applies an entry that any node has prepared, and broadcasts it if it is new.
     *
     * @return fails with {@link IllegalArgumentException} if this node cannot take this entry, and with
     *     {@link IllegalStateException} if it takes none at present
     */
    public CompletableFuture<Applied> apply(ReplicaEntry entry) {
        try {
            ScheduleEntry decoded = ScheduleCodec.decode(entry);
            if (!entry.isWithinBounds() || !ReminderNames.areValid(decoded.topic(), decoded.name())) {
                return CompletableFuture.failedFuture(new IllegalArgumentException("it is not a reminder"));
            }
        } catch (MalformedInputException e) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(e.getMessage(), e));
        }
        return submit(entry);
    }

    private CompletableFuture<Applied> submit(ReplicaEntry entry) {
        ClaimPort node = running.get().orElse(null);
        if (node == null) {
            return CompletableFuture.failedFuture(new IllegalStateException("this node is not running"));
        }
        return node.submit(new ApplyCommand(entry)).thenApply(answer -> {
            if (answer.outcome() == CommandResult.Outcome.FULL || answer.equals(ApplyCommand.AHEAD)) {
                throw new IllegalArgumentException(answer.detail());
            }
            if (answer.outcome() != CommandResult.Outcome.DONE) {
                throw new IllegalStateException(answer.detail());
            }
            return new Applied(node, !answer.equals(ApplyCommand.KNOWN));
        });
    }

    /** Completes when an applied change is on a second node, if it asks for that; otherwise at once. */
    public CompletionStage<Void> whenCopied(Change change) {
        return change.needsCopy()
                ? copies.apply(change.topic(), change.name())
                : CompletableFuture.completedFuture(null);
    }

    /** Completes when these entries are applied and {@linkplain StateGateway#awaitStored stored}. */
    public CompletableFuture<Void> whenStored(Collection<CompletableFuture<Applied>> entries) {
        return CompletableFuture.allOf(entries.toArray(CompletableFuture[]::new))
                .thenCompose(applied -> CompletableFuture.allOf(entries.stream()
                        .map(entry -> entry.join().node())
                        .distinct()
                        .map(node -> node.awaitStored(ScheduleReplica.NAME))
                        .toArray(CompletableFuture[]::new)));
    }

    /** Whether the node runs and has the reminders of its cluster. */
    public boolean isSynchronized() {
        return running.get().filter(PreparedReminders::isSynchronized).isPresent();
    }

    private static boolean isSynchronized(ClaimPort node) {
        return replica(node).sync().phase() == SyncView.Phase.SYNCHRONIZED;
    }

    /**
     * Waits for a future of the node, and throws what it has failed with. Under virtual time, that lets time pass.
     *
     * @throws IllegalStateException if the time is over, or the thread is interrupted
     */
    public <T extends @Nullable Object> T await(CompletableFuture<T> future, Duration timeout) {
        try {
            return running.get()
                    .map(node -> node.awaitable(future))
                    .orElse(future)
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (TimeoutException e) {
            throw new IllegalStateException("This node did not respond within " + timeout.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for this node", e);
        }
    }

    /**
     * As {@link #await}, for the writes that a commit waits for. An earlier interrupt does not end the wait, and a
     * thread that cannot advance virtual time does not wait.
     */
    public void awaitAll(List<CompletableFuture<?>> writes) {
        if (writes.isEmpty() || running.get().filter(node -> !node.canWait()).isPresent()) {
            return;
        }
        boolean interrupted = Thread.interrupted();
        try {
            await(CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)), STORE_TIMEOUT);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private ClaimPort node(Change change) {
        return running.get().orElseThrow(() -> new IllegalStateException(notRunning.message(change.what())));
    }

    private static ScheduleReplica replica(ClaimPort node) {
        return node.state(ScheduleReplica.NAME, ScheduleReplica.class);
    }
}
