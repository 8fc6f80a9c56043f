package io.barrel.p2p.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.internal.base.concurrent.EarlyReads;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.map.MapsClient;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.state.reminder.CheckCommand;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.test.RecordedChange.EntryName;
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
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** An application with maps and reminders. It uses the clients of production, and records what they acknowledge. */
final class DeployedApplication extends SimApplication {

    private static final NotRunning NOT_RUNNING =
            new NotRunning(LoggerFactory.getLogger(DeployedApplication.class), Optional::empty);

    private final SimProtocols protocols;
    private final AcknowledgedHistory record;
    private final SimCluster cluster;
    private final DeployedNode host;
    private final MapsClient maps;
    private final RemindersClient reminders;

    /** Clients that never write, so that they read what the node has, and not their own writes in progress. */
    private final MapsClient mapsReader;

    private final RemindersClient remindersReader;
    private final IdentityHashMap<StateCommand, CompletableFuture<CommandResult>> open = new IdentityHashMap<>();

    /** The change whose command the client is about to give. */
    private @Nullable RecordedChange requested;

    /** Calls that the client defers until the time is known. The next for that reminder waits, to be told apart. */
    private final Map<EntryName, CompletableFuture<?>> deferred = new HashMap<>();

    private long firedAt;

    DeployedApplication(SimCluster cluster, AcknowledgedHistory record, DeployedNode host) {
        super(cluster, host.index);
        this.cluster = cluster;
        this.protocols = cluster.protocols();
        this.record = record;
        this.host = host;
        maps = new MapsClient(
                () -> Optional.of(this), Runnable::run, NOT_RUNNING, new FailureReporter(new Problems(() -> 0)));
        mapsReader = new MapsClient(
                () -> Optional.of(this), Runnable::run, NOT_RUNNING, new FailureReporter(new Problems(() -> 0)));
        reminders = remindersClient();
        remindersReader = remindersClient();
    }

    private RemindersClient remindersClient() {
        return new RemindersClient(
                () -> Optional.of(this),
                claims,
                NoLeases.of(claims),
                this::work,
                NOT_RUNNING,
                entry -> CompletableFuture.completedFuture(null),
                new FailureReporter(new Problems(() -> 0)));
    }

    private void work(Runnable handler) {
        long decidedAt = cluster.now();
        soon(() -> {
            firedAt = decidedAt;
            handler.run();
        });
    }

    /** Handles reminders, and reports each with the virtual time at which the node decided to fire it. */
    void handle(ObjLongConsumer<RecordedChange> fired) {
        reminders.handle(EntryName.REMINDERS, occurrence -> {
            RecordedChange change =
                    record.withValue(UTF_8.decode(occurrence.payload()).toString());
            fired.accept(change, firedAt);
            record.finish(change, host.disk, earliestTime());
        });
    }

    private ReplicatedMap<String, String> map(EntryName key) {
        return maps.map(key.space(), MapFormat.TEXT, MapFormat.TEXT);
    }

    /** The value of a key, or the payload of a reminder that is still to fire; null if there is none. */
    @Nullable
    String read(EntryName key) {
        if (!key.isReminder()) {
            // The record judges a copy that is not synchronized too, as a listener would see it.
            List<String> found = new ArrayList<>();
            ReplicatedMap<String, String> map = mapsReader.map(key.space(), MapFormat.TEXT, MapFormat.TEXT);
            return EarlyReads.allowIn(() -> map.get(key.name()).map(found::add).isPresent()) ? found.get(0) : null;
        }
        return remindersReader
                .find(key.space(), key.name())
                .filter(status -> status.payload().hasRemaining())
                .map(status -> UTF_8.decode(status.payload()).toString())
                .orElse(null);
    }

    /**
     * Puts a value or schedules a reminder.
     *
     * @param time the time to live, or until the reminder is due; null for a lasting value or a reminder in ten years
     */
    RecordedChange write(EntryName key, @Nullable Duration time) {
        return write(key, time, 1);
    }

    /** The same with a value of at least that many bytes. */
    RecordedChange write(EntryName key, @Nullable Duration time, int length) {
        RecordedChange change = record.request(key, length, host.disk);
        String value = String.valueOf(change.value);
        if (key.isReminder()) {
            Duration delay = time == null ? Duration.ofDays(3_650) : time;
            change.dueAt = protocols.trueMillis() + delay.toMillis();
            Reminder reminder = Reminder.in(delay).payload(value.getBytes(UTF_8));
            return request(change, () -> reminders.schedule(key.space(), key.name(), reminder));
        }
        change.lasts = time;
        return request(
                change, () -> time == null ? map(key).put(key.name(), value) : map(key).put(key.name(), value, time));
    }

    /** Removes a key, cancels a reminder, or clears a map. */
    RecordedChange remove(EntryName key) {
        RecordedChange change = record.request(key, 0, host.disk);
        change.lasts = Duration.ZERO;
        return request(change, () -> {
            if (key.isReminder()) {
                return reminders.cancel(key.space(), key.name());
            }
            return key.name().isEmpty() ? map(key).clear() : map(key).remove(key.name());
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a change that fails is one that was not acknowledged
    private RecordedChange request(RecordedChange change, Supplier<CompletionStage<?>> call) {
        Supplier<CompletionStage<?>> recorded = () -> {
            requested = change;
            return call.get().thenRun(() -> record.acknowledge(change));
        };
        CompletableFuture<?> earlier = deferred.get(change.key);
        if (earlier != null && !earlier.isDone()) {
            deferred.put(
                    change.key,
                    earlier.handle((result, failure) -> recorded.get()).thenCompose(stage -> stage));
        } else {
            CompletionStage<?> answer = recorded.get();
            if (change.key.isReminder() && isTimeInDoubt()) {
                deferred.put(change.key, answer.toCompletableFuture());
            }
        }
        return change;
    }

    @Override
    public CompletableFuture<CommandResult> submit(StateCommand command) {
        RecordedChange change = requested;
        requested = null;
        CompletableFuture<CommandResult> answer = new CompletableFuture<>();
        open.put(command, answer);
        protocols.later(node, incarnation, Duration.ZERO, () -> protocols.inject(node, new NodeInput.Execute(command)));
        return answer.thenApply(given -> {
            if (command instanceof CheckCommand) {
                requested = change;
            } else if (change != null && given.outcome() == CommandResult.Outcome.DONE) {
                made(change);
            }
            return given;
        });
    }

    private void made(RecordedChange change) {
        long at = Math.min(change.calledAt, earliestTime());
        change.made(at, host.believedAhead == 0 && !host.stampsAhead ? at : RecordedChange.NEVER);
        change.tick = cluster.now();
        change.clockAhead = host.clockAhead;
        change.believedAhead = host.believedAhead;
    }

    private long earliestTime() {
        return protocols.trueMillis() + Math.min(0, host.believedAhead);
    }

    /** A cancel that has to wait is ordered just before the time of its call. */
    @Override
    public CompletableFuture<Boolean> awaitSynchronized(long timeoutMillis) {
        RecordedChange change = Objects.requireNonNull(requested, "only a cancel waits");
        requested = null;
        change.calledAt = earliestTime() - 1;
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        poll(change, now() + timeoutMillis, result);
        return result;
    }

    private void poll(RecordedChange change, long deadline, CompletableFuture<Boolean> result) {
        protocols.later(node, incarnation, Duration.ofMillis(50), () -> {
            if (isSynchronized() || now() >= deadline) {
                requested = change;
                result.complete(isSynchronized());
            } else {
                poll(change, deadline, result);
            }
        });
    }

    /** Whether the node reports that it is synchronized. */
    boolean isSynchronized() {
        return protocols.sync(node).phase() == SyncView.Phase.SYNCHRONIZED;
    }

    void answered(StateCommand command, CommandResult answer) {
        CompletableFuture<CommandResult> waiting = open.remove(command);
        if (waiting != null) {
            waiting.complete(answer);
        }
    }

    void notified(StateNotice notice) {
        reminders.onNotice(notice);
    }

    @Override
    public CompletableFuture<Void> awaitStored(String part) {
        CompletableFuture<Void> stored = new CompletableFuture<>();
        // Not at once: the node is still in the step in which it answers.
        protocols.later(
                node, incarnation, Duration.ZERO, () -> protocols.disk(node).stored(() -> stored.complete(null)));
        return stored;
    }
}
