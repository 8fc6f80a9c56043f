package io.barrel.p2p.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.error.NotRunning;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapsClient;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.replica.SyncView;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.RemindersClient;
import io.barrel.p2p.test.Change.EntryName;
import java.time.Duration;
import java.util.IdentityHashMap;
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

    private static final NotRunning NOT_RUNNING = new NotRunning(LoggerFactory.getLogger(DeployedApplication.class));

    private final SimProtocols protocols;
    private final Acknowledgements record;
    private final DiskRecord disk;
    private final MapsClient maps;
    private final RemindersClient reminders;

    /** Clients that never write, so that they read what the node has, and not their own writes in progress. */
    private final MapsClient mapsReader;

    private final RemindersClient remindersReader;
    private final IdentityHashMap<Command, CompletableFuture<Answer>> open = new IdentityHashMap<>();

    /** The change whose command the client is about to give. */
    private @Nullable Change asked;

    private long firedAt;

    DeployedApplication(SimCluster cluster, Acknowledgements record, DiskRecord disk) {
        super(cluster, disk.node);
        this.protocols = cluster.protocols();
        this.record = record;
        this.disk = disk;
        maps = new MapsClient(() -> Optional.of(this), Runnable::run, NOT_RUNNING);
        mapsReader = new MapsClient(() -> Optional.of(this), Runnable::run, NOT_RUNNING);
        reminders = remindersClient();
        remindersReader = remindersClient();
    }

    private RemindersClient remindersClient() {
        return new RemindersClient(
                () -> Optional.of(this),
                claims,
                this::work,
                NOT_RUNNING,
                entry -> CompletableFuture.completedFuture(null));
    }

    private void work(Runnable handler) {
        long decidedAt = now();
        soon(() -> {
            firedAt = decidedAt;
            handler.run();
        });
    }

    /** Handles reminders, and tells each with the virtual time at which the node decided to fire it. */
    void handle(ObjLongConsumer<Change> fired) {
        reminders.handle(EntryName.REMINDERS, occurrence -> {
            Change change = record.withValue(UTF_8.decode(occurrence.payload()).toString());
            change.endsAt = Math.min(change.endsAt, wallMillis());
            fired.accept(change, firedAt);
        });
    }

    private ReplicatedMap<String, String> map(EntryName key) {
        return maps.map(key.space(), MapFormat.TEXT, MapFormat.TEXT);
    }

    /** The value of a key, or the payload of a reminder that is still to fire; null if there is none. */
    @Nullable
    String read(EntryName key) {
        if (!key.isReminder()) {
            return mapsReader
                    .map(key.space(), MapFormat.TEXT, MapFormat.TEXT)
                    .get(key.name())
                    .orElse(null);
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
    Change write(EntryName key, @Nullable Duration time) {
        Change change = record.ask(key, false, disk);
        String value = String.valueOf(change.value);
        if (key.isReminder()) {
            Reminder reminder =
                    Reminder.in(time == null ? Duration.ofDays(3_650) : time).payload(value.getBytes(UTF_8));
            return ask(change, () -> reminders.schedule(key.space(), key.name(), reminder));
        }
        change.lasts = time;
        return ask(
                change, () -> time == null ? map(key).put(key.name(), value) : map(key).put(key.name(), value, time));
    }

    /** Removes a key, cancels a reminder, or clears a map. */
    Change remove(EntryName key) {
        Change change = record.ask(key, true, disk);
        change.lasts = Duration.ZERO;
        return ask(change, () -> {
            if (key.isReminder()) {
                return reminders.cancel(key.space(), key.name());
            }
            return key.name().isEmpty() ? map(key).clear() : map(key).remove(key.name());
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a change that fails is one that was not acknowledged
    private Change ask(Change change, Supplier<CompletionStage<?>> call) {
        asked = change;
        call.get().thenRun(() -> record.acknowledge(change));
        return change;
    }

    @Override
    public CompletableFuture<Answer> tell(Command command) {
        Change change = asked;
        asked = null;
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        open.put(command, answer);
        protocols.later(node, life, Duration.ZERO, () -> protocols.inject(node, new NodeInput.Told(command)));
        return answer.thenApply(given -> {
            if (change != null && given.outcome() == Answer.Outcome.DONE) {
                change.made(Math.min(change.calledAt, wallMillis()));
            }
            return given;
        });
    }

    /** A cancel that has to wait is ordered just before the time of its call. */
    @Override
    public CompletableFuture<Boolean> awaitSynchronized(long timeoutMillis) {
        Change change = Objects.requireNonNull(asked, "only a cancel waits");
        asked = null;
        change.calledAt = wallMillis() - 1;
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        poll(change, now() + timeoutMillis, result);
        return result;
    }

    private void poll(Change change, long deadline, CompletableFuture<Boolean> result) {
        protocols.later(node, life, Duration.ofMillis(50), () -> {
            if (isSynchronized() || now() >= deadline) {
                asked = change;
                result.complete(isSynchronized());
            } else {
                poll(change, deadline, result);
            }
        });
    }

    /** Whether the node says that it is synchronized. */
    boolean isSynchronized() {
        return protocols.sync(node).phase() == SyncView.Phase.SYNCHRONIZED;
    }

    void answered(Command command, Answer answer) {
        CompletableFuture<Answer> waiting = open.remove(command);
        if (waiting != null) {
            waiting.complete(answer);
        }
    }

    void notified(PartNotice notice) {
        reminders.onNotice(notice);
    }

    @Override
    public CompletableFuture<Void> stored(String part) {
        CompletableFuture<Void> stored = new CompletableFuture<>();
        // Not at once: the node is still in the step in which it answers.
        protocols.later(node, life, Duration.ZERO, () -> protocols.disk(node).stored(() -> stored.complete(null)));
        return stored;
    }
}
