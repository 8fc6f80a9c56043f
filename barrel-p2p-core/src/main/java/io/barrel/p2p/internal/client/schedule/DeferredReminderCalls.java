package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.internal.state.reminder.CheckCommand;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.internal.state.task.JobState;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Defers the scheduling of a repeating reminder until the node has read its shared store: the row may be the only copy
 * of the reminder's progress, and the write would replace it. Defers any call while the time is in doubt, because a
 * delay counts from it. Later calls for that reminder keep their order.
 *
 * <p>Any thread may call it. A concurrent map holds the last deferred call of each reminder, and the thread that ends a
 * wait makes the call.
 */
final class DeferredReminderCalls {

    /** Longer than the default time that a node waits for silent contacts. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private record Key(String topic, String name) {}

    private final Supplier<Optional<? extends ClaimPort>> running;

    /** For each reminder, completes when its last deferred call was made or has failed. */
    private final Map<Key, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

    DeferredReminderCalls(Supplier<Optional<? extends ClaimPort>> running) {
        this.running = running;
    }

    /**
     * Makes a call, on this thread unless it has to wait.
     *
     * @param repeats whether it schedules a repeating reminder
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the stage does not fail
    <T> CompletionStage<T> inOrder(String topic, String name, boolean repeats, Supplier<CompletionStage<T>> call) {
        ClaimPort node = running.get().orElse(null);
        boolean needsStore = repeats && node != null && node.lacksSharedStore(ScheduleReplica.NAME);
        Key key = new Key(topic, name);
        if (node == null || (!needsStore && !node.isTimeInDoubt() && !last.containsKey(key))) {
            return call.get();
        }
        CompletableFuture<Void> made = new NodeFuture<>();
        CompletableFuture<Void> before =
                Objects.requireNonNullElse(last.put(key, made), CompletableFuture.completedFuture(null));
        CompletableFuture<CompletionStage<T>> result = before.thenCompose(turn -> awaitTime(node, key))
                .thenCompose(turn -> needsStore
                        ? node.awaitSynchronized(TIMEOUT.toMillis())
                        : CompletableFuture.completedFuture(true))
                .thenApply(isSynchronized -> {
                    if (!isSynchronized) {
                        throw new IllegalStateException("Cannot schedule a repeating reminder of the topic " + topic
                                + ": this node has not read the database yet; try again later");
                    }
                    return call.get();
                });
        result.whenComplete((stage, failure) -> {
            made.complete(null);
            last.remove(key, made);
        });
        return result.thenCompose(stage -> stage);
    }

    /** The loop answers this command, which writes nothing, when it knows the time. */
    private static CompletableFuture<CommandResult> awaitTime(ClaimPort node, Key key) {
        return node.isTimeInDoubt()
                ? node.submit(new CheckCommand(key.topic(), key.name(), JobState.CANCELLED))
                : CompletableFuture.completedFuture(CommandResult.DONE);
    }
}
