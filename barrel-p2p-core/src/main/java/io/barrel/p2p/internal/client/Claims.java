package io.barrel.p2p.internal.client;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.CallSite;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.claim.CallbackKind;
import io.barrel.p2p.internal.state.claim.ClaimCommand;
import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.claim.FitnessCheckRequested;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.claim.HeldElsewhere;
import io.barrel.p2p.internal.state.claim.MoveCancelled;
import io.barrel.p2p.internal.state.claim.SeatListener;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread-safe facade for the groups in which this node takes part; elections, shards and schedules use it. Groups
 * stay joined across restarts of the node.
 *
 * <p>Any thread may call it, and the loop delivers the notices. Its monitor keeps the commands that enter and quit a
 * group in the order of the changes of the joined groups.
 */
public final class Claims implements Capability {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.claim.Claims");

    /** Fitness checks of one group that may block at once. One that hangs for good does not prevent the next. */
    private static final int MAX_CHECKS = 4;

    private static final CallSite CALLBACKS =
            CallSite.of("callback", "leaders", "a callback of a CompletionStage", () -> false);

    private final Supplier<Optional<? extends ClaimPort>> running;
    private final Map<String, Joined> joined = new ConcurrentHashMap<>();
    private volatile Function<CallbackKind, @Nullable Executor> executors = kind -> null;
    private volatile @Nullable RunningNode live;

    /** A running node, and the groups that it knows. */
    private record RunningNode(ClaimPort node, ClaimView view) {}

    /** A group in which this node takes part; {@code checks} counts the fitness checks that have not returned. */
    private record Joined(
            ClaimOptions options, @Nullable BooleanSupplier fit, SeatListener listener, AtomicInteger checks) {}

    /** Creates an object that takes part in no group yet. */
    public Claims(Supplier<Optional<? extends ClaimPort>> running) {
        this.running = running;
    }

    /**
     * Takes part in a group, now or when the node starts.
     *
     * @param fit whether the application can do the work, asked every few seconds; null if it always can
     */
    public synchronized void join(
            String group, ClaimOptions options, @Nullable BooleanSupplier fit, SeatListener listener) {
        Joined participation = new Joined(options, fit, listener, new AtomicInteger());
        joined.put(group, participation);
        enter(group, participation);
    }

    private void enter(String group, Joined participation) {
        submit(new ClaimCommand.Enter(group, participation.options(), participation.fit() != null));
    }

    /** Leaves a group, and does not enter it again when the node restarts. */
    public synchronized CompletableFuture<Void> quit(String group) {
        joined.remove(group);
        return pause(group);
    }

    /** As {@link #quit(String)}, unless the group was joined again with another listener. */
    public synchronized CompletableFuture<Void> quit(String group, SeatListener listener) {
        Joined participation = joined.get(group);
        return participation != null && participation.listener().equals(listener) && joined.remove(group, participation)
                ? pause(group)
                : CompletableFuture.completedFuture(null);
    }

    /** As {@link #pause(String)}, unless the group was joined again with another listener. */
    public CompletableFuture<Void> pause(String group, SeatListener listener) {
        Joined participation = joined.get(group);
        return participation != null && participation.listener().equals(listener)
                ? pause(group)
                : CompletableFuture.completedFuture(null);
    }

    /** Takes no more seats of a group. Each seat of this node is handed over when it is {@link #released}. */
    public void drain(String group) {
        submit(new ClaimCommand.Drain(group));
    }

    /** Gives up a seat that the application cannot use, and does not take it again for so many milliseconds. */
    public void decline(String group, int seat, Fence fence, long pauseMillis) {
        submit(new ClaimCommand.Decline(group, seat, fence, pauseMillis));
    }

    /** As {@link ClaimCommand.Leased}. */
    public void leased(String group, int seat, Fence fence, long term) {
        submit(new ClaimCommand.Leased(group, seat, fence, term));
    }

    /** Leaves a group until the node starts again. */
    public CompletableFuture<Void> pause(String group) {
        return dispatch(new ClaimCommand.Quit(group));
    }

    /** Hands the seats of this node in a group to others, and takes none there for a while. */
    public CompletableFuture<Void> resign(String group, long abstainMillis) {
        return dispatch(new ClaimCommand.Resign(group, abstainMillis));
    }

    /** As {@link ClaimCommand.Unopposed}. */
    public void unopposed(String group) {
        submit(new ClaimCommand.Unopposed(group));
    }

    /** The application has finished with seats that move, which it had with these fences. */
    public void released(String group, Map<Integer, Fence> seats) {
        submit(new ClaimCommand.ReleasedAll(group, Map.copyOf(seats)));
    }

    /** A resource refused this node because it has seen a greater fence. */
    public void refused(String group, int seat, Fence fence, Fence recorded) {
        submit(new ClaimCommand.Refused(group, seat, fence, recorded));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it does not fail, and there is nothing to wait for
    private void submit(ClaimCommand command) {
        dispatch(command);
    }

    /** Completes when the command is applied. Also completes if the node is stopped: it holds nothing then. */
    private CompletableFuture<Void> dispatch(ClaimCommand command) {
        return running.get()
                .map(node -> node.submit(command).handle((answer, failure) -> {
                    if (failure != null) {
                        log.atDebug().setCause(failure).log("{} was not accepted", command);
                    } else if (!answer.detail().isEmpty() && !isRelease(command)) {
                        log.atWarn()
                                .addKeyValue("claimed", command.group())
                                .log("{}: {}", command.group(), answer.detail());
                    }
                    return (Void) null;
                }))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** Whether a command is refused only if the node has left the group, so that its refusal is harmless. */
    private static boolean isRelease(ClaimCommand command) {
        return command instanceof ClaimCommand.Quit
                || command instanceof ClaimCommand.Drain
                || command instanceof ClaimCommand.ReleasedAll
                || command instanceof ClaimCommand.Leased
                || command instanceof ClaimCommand.Decline;
    }

    /** Whether the node runs. */
    public boolean isRunning() {
        return running.get().isPresent();
    }

    /** The monotonic clock of the node, in milliseconds; 0 while it is stopped. */
    public long now() {
        return running.get().map(ClaimPort::now).orElse(0L);
    }

    /** As {@link ClaimPort#schedule}. Does nothing if the node is stopped. */
    public Runnable schedule(long delayMillis, Runnable task) {
        try {
            return running.get().map(node -> node.schedule(delayMillis, task)).orElse(() -> {});
        } catch (RejectedExecutionException e) {
            log.atDebug().setCause(e).log("The node is stopping, so a timer was not set");
            return () -> {};
        }
    }

    /** As {@link ClaimPort#awaitable}. */
    public <T> CompletableFuture<T> awaitable(CompletableFuture<T> future) {
        return running.get().map(node -> node.awaitable(future)).orElse(future);
    }

    /** A group, as this node knows it. */
    public GroupView group(String group) {
        RunningNode node = live;
        return node == null ? GroupView.NONE : node.view().group(group);
    }

    /** As {@link ClaimView#isBlocked}. */
    public boolean isBlocked(String group) {
        RunningNode node = live;
        return node != null && node.view().isBlocked(group);
    }

    /** As {@link ClaimView#vacancyMillis}; zero while the node is stopped. */
    public Duration vacancy(GroupView group) {
        RunningNode node = live;
        return Duration.ofMillis(
                node == null ? 0 : node.view().vacancyMillis(group, node.node().now()));
    }

    /** The groups that this node knows. */
    public Set<String> groups() {
        RunningNode node = live;
        return node == null ? Set.of() : node.view().groups();
    }

    /** Whether the node runs, and its seats are {@linkplain ClaimView#isCurrent current}. */
    public boolean isResponsive(boolean leased) {
        RunningNode node = live;
        return node != null
                && !node.node().isTimeInDoubt()
                && node.view().isCurrent(leased, node.node().now(), node.node().wallMillis());
    }

    /** Sets the executor of each kind of callback from now on. */
    public void runEachOn(Function<CallbackKind, @Nullable Executor> newExecutors) {
        executors = newExecutors;
    }

    @Override
    public synchronized void onStarted() {
        live = running.get()
                .map(node -> new RunningNode(
                        node, node.state(ClaimReplica.NAME, ClaimReplica.class).view()))
                .orElse(null);
        joined.forEach(this::enter);
    }

    /** The node has stopped. From now on no group is known. */
    @Override
    public void onClosed() {
        live = null;
    }

    /** Computes a plan off the loop. If there is no thread for it, it is requested again later. */
    public void plan(Runnable task) {
        Tasks.executeOrDrop(planning -> execute(CallbackKind.PLANNING, planning), task);
    }

    /**
     * Runs application code, on a thread of its kind that may block. Does nothing before the first start.
     *
     * @throws RejectedExecutionException if there are too many tasks, or the node stops
     */
    public void execute(CallbackKind kind, Runnable task) {
        Executor to = executors.apply(kind);
        if (to != null) {
            to.execute(task);
        }
    }

    /** Completes a future on a thread for completions; on the calling thread if the node stops. */
    public <T> void complete(CompletableFuture<T> future, @Nullable T value) {
        finish(() -> future.complete(value));
    }

    /** As {@link #complete}, with a failure. */
    public void fail(CompletableFuture<?> future, Throwable failure) {
        finish(() -> future.completeExceptionally(failure));
    }

    private void finish(Runnable completion) {
        try {
            execute(
                    CallbackKind.COMPLETIONS,
                    () -> ApplicationCode.run(CALLBACKS, completion::run, Claims::logCallbackFailure));
        } catch (RejectedExecutionException e) {
            completion.run();
        }
    }

    private static void logCallbackFailure(Throwable failure) {
        log.atError().setCause(failure).log("The completion of a CompletionStage failed");
    }

    @Override
    public void onNotice(StateNotice notice) {
        if (notice instanceof SeatNotice seatNotice) {
            ifJoined(seatNotice.group(), group -> dispatch(group.listener(), seatNotice));
        } else if (notice instanceof HeldElsewhere elsewhere) {
            ifJoined(elsewhere.group(), group -> group.listener().onHeldElsewhere(elsewhere.held()));
        } else if (notice instanceof MoveCancelled move) {
            ifJoined(move.group(), group -> group.listener().onMoveCancelled(move.seat(), move.fence()));
        } else if (notice instanceof FitnessCheckRequested request) {
            ifJoined(request.group(), group -> checkFitness(request.group(), group));
        }
    }

    private void ifJoined(String group, Consumer<Joined> action) {
        Optional.ofNullable(joined.get(group)).ifPresent(action);
    }

    private void checkFitness(String group, Joined participation) {
        BooleanSupplier fit = participation.fit();
        if (fit == null || participation.checks().get() >= MAX_CHECKS) {
            return;
        }
        execute(CallbackKind.FITNESS, () -> {
            participation.checks().incrementAndGet();
            try {
                submit(new ClaimCommand.Fit(group, isFit(group, fit)));
            } finally {
                participation.checks().decrementAndGet();
            }
        });
    }

    private static void dispatch(SeatListener listener, SeatNotice notice) {
        if (notice instanceof SeatNotice.Granted) {
            listener.onGranted(notice.seat(), notice.fence());
        } else if (notice instanceof SeatNotice.Chosen) {
            listener.onChosen(notice.seat(), notice.fence());
        } else if (notice instanceof SeatNotice.Releasing) {
            listener.onReleasing(notice.seat(), notice.fence());
        } else if (notice instanceof SeatNotice.Lost lost) {
            listener.onLost(notice.seat(), notice.fence(), lost.reason());
        } else {
            throw new UnhandledCaseException(notice);
        }
    }

    private static boolean isFit(String group, BooleanSupplier fit) {
        return ApplicationCode.call(fit::getAsBoolean, failure -> {
            log.atWarn()
                    .setCause(failure)
                    .addKeyValue("claimed", group)
                    .log(
                            "The fitness check (CandidacyOptions.fit) for {} threw an exception, so this node counts"
                                    + " as unfit",
                            group);
            return false;
        });
    }
}
