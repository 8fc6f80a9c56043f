package io.barrel.p2p.claim;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.replica.PartNotice;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The groups in which this node takes part. They are kept while the node is stopped and started again. Elections,
 * shards and schedules use it. Any thread.
 */
public final class Claims {

    private static final Logger log = LoggerFactory.getLogger(Claims.class);

    private final Supplier<Optional<? extends ClaimPort>> running;
    private final Map<String, Joined> joined = new ConcurrentHashMap<>();
    private volatile Function<Callback, @Nullable Executor> executors = kind -> null;
    private volatile @Nullable Live live;

    /** A running node, and the groups that it knows. */
    private record Live(ClaimPort node, ClaimView view) {}

    private record Joined(ClaimOptions options, @Nullable BooleanSupplier fit, SeatListener listener) {}

    /** Creates an object that takes part in no group yet. */
    public Claims(Supplier<Optional<? extends ClaimPort>> running) {
        this.running = running;
    }

    /**
     * Takes part in a group, now or when the node starts.
     *
     * @param fit whether the application can do the work, asked every few seconds; null if it always can
     */
    public void join(String group, ClaimOptions options, @Nullable BooleanSupplier fit, SeatListener listener) {
        Joined of = new Joined(options, fit, listener);
        joined.put(group, of);
        enter(group, of);
    }

    private void enter(String group, Joined of) {
        order(new ClaimCommand.Enter(group, of.options(), of.fit() != null));
    }

    /** Leaves a group, and does not enter it again when the node restarts. */
    public CompletableFuture<Void> quit(String group) {
        joined.remove(group);
        return pause(group);
    }

    /** Leaves a group until the node starts again. */
    public CompletableFuture<Void> pause(String group) {
        return tell(new ClaimCommand.Quit(group));
    }

    /** Hands the seats of this node in a group to others, and takes none there for a while. */
    public CompletableFuture<Void> resign(String group, long abstainMillis) {
        return tell(new ClaimCommand.Resign(group, abstainMillis));
    }

    /** The application has finished with a seat that moves. */
    public void released(String group, int seat, Fence fence) {
        order(new ClaimCommand.Released(group, seat, fence));
    }

    /** A resource refused this node because it has seen a greater fence. */
    public void refused(String group, int seat, Fence fence, Fence recorded) {
        order(new ClaimCommand.Refused(group, seat, fence, recorded));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it does not fail, and there is nothing to wait for
    private void order(ClaimCommand command) {
        tell(command);
    }

    /** Completes when the command is carried out. Also completes if the node is stopped: it holds nothing then. */
    private CompletableFuture<Void> tell(ClaimCommand command) {
        return running.get()
                .map(node -> node.tell(command).handle((answer, failure) -> {
                    if (failure != null) {
                        log.atDebug().setCause(failure).log("{} was not taken", command);
                    } else if (!answer.detail().isEmpty()) {
                        log.atWarn()
                                .addKeyValue("claimed", command.group())
                                .log("{}: {}", command.group(), answer.detail());
                    }
                    return (Void) null;
                }))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** A group, as this node knows it. */
    public GroupView group(String group) {
        Live of = live;
        return of == null ? GroupView.NONE : of.view().group(group);
    }

    /** The groups that this node knows. */
    public Set<String> groups() {
        Live of = live;
        return of == null ? Set.of() : of.view().groups();
    }

    /** Whether the node runs, and has not just paused. */
    public boolean isAwake() {
        Live of = live;
        return of != null
                && of.view().pulse().isFresh(of.node().now(), of.node().wallMillis());
    }

    /** Sets one executor for all kinds of callbacks from now on. */
    public void runOn(Executor executor) {
        runEachOn(kind -> executor);
    }

    /** Sets the executor of each kind of callback from now on. */
    public void runEachOn(Function<Callback, @Nullable Executor> newExecutors) {
        executors = newExecutors;
    }

    /** The node has started. */
    public void started() {
        live = running.get()
                .map(node -> new Live(
                        node, node.part(ClaimReplica.NAME, ClaimReplica.class).view()))
                .orElse(null);
        joined.forEach(this::enter);
    }

    /** The node has stopped. From now on no group is known. */
    public void stopped() {
        live = null;
    }

    /** As {@link #execute(Callback, Runnable)}, for the {@linkplain Callback#PLANNING planning} of jobs and reminders. */
    public void execute(Runnable task) {
        execute(Callback.PLANNING, task);
    }

    /**
     * Runs code of the application, on a thread of its kind that may block. Does nothing before the first start.
     *
     * @throws RejectedExecutionException if there are too many tasks, or the node stops
     */
    public void execute(Callback kind, Runnable task) {
        Executor to = executors.apply(kind);
        if (to != null) {
            to.execute(task);
        }
    }

    /** Completes a future on a thread for completions; on the calling thread if the node stops. */
    public <T> void complete(CompletableFuture<T> future, @Nullable T value) {
        try {
            execute(Callback.COMPLETIONS, () -> future.complete(value));
        } catch (RejectedExecutionException e) {
            future.complete(value);
        }
    }

    /** Takes a notice of the claims on this node. On the loop. */
    public void heard(PartNotice notice) {
        if (notice instanceof SeatNotice of) {
            Joined here = joined.get(of.group());
            if (here != null) {
                tell(here.listener(), of);
            }
        } else if (notice instanceof FitAsked asked) {
            Joined here = joined.get(asked.group());
            BooleanSupplier fit = here == null ? null : here.fit();
            if (fit != null) {
                execute(Callback.FITNESS, () -> order(new ClaimCommand.Fit(asked.group(), isFit(asked.group(), fit))));
            }
        }
    }

    private static void tell(SeatListener listener, SeatNotice notice) {
        if (notice instanceof SeatNotice.Granted) {
            listener.granted(notice.seat(), notice.fence());
        } else if (notice instanceof SeatNotice.Releasing) {
            listener.releasing(notice.seat(), notice.fence());
        } else if (notice instanceof SeatNotice.Lost lost) {
            listener.lost(notice.seat(), notice.fence(), lost.reason());
        } else {
            throw new UnhandledCaseException(notice);
        }
    }

    private static boolean isFit(String group, BooleanSupplier fit) {
        try {
            return fit.getAsBoolean();
        } catch (RuntimeException e) {
            log.atWarn()
                    .setCause(e)
                    .addKeyValue("claimed", group)
                    .log("The check whether this node can do the work of {} failed, so it counts as unable", group);
            return false;
        }
    }
}
