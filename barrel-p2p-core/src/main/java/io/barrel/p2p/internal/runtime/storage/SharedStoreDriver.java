package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.io.disk.IncidentFile;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreInput;
import io.barrel.p2p.internal.protocol.replica.SharedStoreOutput;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.store.StoreException.Reason;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the durable states of a node to the {@link SharedStore}: applies their outputs, and tells them when to
 * reconcile. On the loop, except {@link #stored} and {@link #close}.
 */
public final class SharedStoreDriver implements Durability {

    /**
     * After a member is lost, each node checks the store after a random delay of up to this time per member, so that
     * one node does it first, for all.
     */
    private static final long CHECK_MILLIS_PER_MEMBER = 200;

    private static final long RECONCILE_TIMEOUT_MILLIS = 30_000;

    /**
     * How long a stop waits for a store that fails or is silent. That is enough for a short restart of the database.
     */
    private static final long STOP_PATIENCE_MILLIS = 6_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.store.SharedStore");

    private final SharedStoreView view;
    private final TableOwnerCheck owner;
    private final Loop loop;
    private final LoopCallQueue requests;
    private final Supplier<SharedStore.SkewLimit> clock;
    private final RandomGenerator random;
    private final Consumer<NodeInput> machine;
    private final SharedStoreCalls calls;
    private final SharedStoreWriter writer;
    private final RestoreMonitor restores;
    private final EndedReminders endedReminders;
    private final SharedStoreProblems problems;
    private final InFlightLimit limit =
            new InFlightLimit("changes to be written to the database", GroupCommit.MAX_CALLERS);

    private long lastRequestId;
    private boolean readingClock;
    private boolean overdue;
    private boolean silent;

    /** The states that have changes which only a reconciliation can write, each with the id of the one that will. */
    private final Map<String, Long> overflowed = new HashMap<>();

    /** The states that must be reconciled before the node stops, each with the id of that reconciliation. */
    private final Map<String, Long> draining = new HashMap<>();

    /** The calls that wait for a reconciliation, by its id. */
    private final NavigableMap<Long, Waiter> waiters = new TreeMap<>();

    private Runnable listener = () -> {};

    private record Waiter(String stateName, LoopCall<Void> caller) {}

    /**
     * Creates a driver; the store is not called yet.
     *
     * @param directory the data directory, which has passed its {@link StartupCheck}
     * @param thread runs one task at a time; closed by {@link #close}
     * @param clock the present time of this node, with its bound on skew
     * @param machine takes inputs, on the loop
     * @param memory how many bytes may wait for the store at most
     */
    public SharedStoreDriver(
            SharedStoreConfig config,
            TableOwnerCheck owner,
            Problems nodeProblems,
            Path directory,
            StoreWriter disk,
            ExecutorService thread,
            Loop loop,
            LoopCallQueue requests,
            Supplier<SharedStore.SkewLimit> clock,
            RandomGenerator random,
            Consumer<NodeInput> machine,
            long memory) {
        this.view = config.view();
        this.owner = owner;
        this.loop = loop;
        this.requests = requests;
        this.clock = clock;
        this.random = random;
        this.machine = machine;
        this.calls = new SharedStoreCalls(config, owner, thread, loop, requests, this::reconcile);
        this.problems = new SharedStoreProblems(
                nodeProblems,
                view,
                IncidentFile.in(directory),
                () -> clock.get().nodeMillis());
        this.writer = new SharedStoreWriter(
                calls,
                view,
                problems,
                loop,
                clock,
                Math.min(memory, GroupCommit.MAX_PENDING_BYTES),
                () -> listener.run());
        LostCommitDetector detector = new LostCommitDetector(
                config,
                directory,
                () -> {
                    owner.onRestored();
                    requests.post(this::onCommitsLost);
                },
                foreign -> requests.post(() -> writer.setForeign(foreign)));
        this.restores = new RestoreMonitor(detector, calls, loop, this::reconcile);
        this.endedReminders = new EndedReminders(disk, IncidentFile.in(directory), view);
        disk.commitLessOften();
        writer.hold(true, null);
    }

    @Override
    public void onChange() {
        restores.onChange();
    }

    private void onCommitsLost() {
        reconcile(MapsReplica.NAME);
        endedReminders.onLoss(reconcile(ScheduleReplica.NAME));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the writer reports its failures, and the state asks again
    @Override
    public void apply(String stateName, SharedStoreOutput output) {
        if (output instanceof SharedStoreOutput.Write write) {
            if (!writer.enqueue(stateName, write.row())) {
                onOverflow(stateName);
            }
        } else if (output instanceof SharedStoreOutput.AwaitWrites request) {
            SharedStoreInput written = new SharedStoreInput.Written(request.wallMillis());
            stored(stateName).thenRun(() -> requests.post(() -> feed(stateName, written)));
        } else if (output instanceof SharedStoreOutput.ReadHead) {
            restores.start();
            call(stateName, store -> {
                restores.checkNow(store);
                owner.claim(store);
                return new SharedStoreInput.HeadRead(store.head(stateName));
            });
        } else if (output instanceof SharedStoreOutput.ReadDigests) {
            call(stateName, store -> new SharedStoreInput.DigestsRead(store.digests(stateName)));
        } else if (output instanceof SharedStoreOutput.ReadRows read) {
            call(stateName, store -> new SharedStoreInput.RowsRead(store.read(stateName, read.buckets())));
        } else if (output instanceof SharedStoreOutput.Repair repair) {
            endedReminders.onRepair(stateName, repair.write());
            SharedStore.SkewLimit skewLimit = clock.get();
            call(stateName, store -> {
                store.delete(stateName, repair.delete());
                store.write(stateName, repair.write(), skewLimit);
                store.setAside(stateName, repair.setAside());
                return new SharedStoreInput.Repaired(repair.setAside().size());
            });
        } else if (output instanceof SharedStoreOutput.ForeignLineage foreign) {
            problems.onForeignLineage(stateName, foreign.entries());
        } else if (output instanceof SharedStoreOutput.Reconciled result) {
            log.debug("Reconciled {}: {} entries read, {} written", stateName, result.imported(), result.exported());
            endedReminders.onReconciled(stateName, result.id());
            problems.onReconciled(stateName, result);
            if (overflowed.computeIfPresent(stateName, (name, id) -> id <= result.id() ? null : id) == null) {
                problems.onCaughtUp(stateName);
            }
            draining.computeIfPresent(stateName, (name, id) -> id <= result.id() ? null : id);
            resumeWaiters(stateName, result.id());
            listener.run();
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void onOverflow(String stateName) {
        if (overflowed.put(stateName, reconcile(stateName)) == null) {
            problems.onOverflow(stateName);
        }
    }

    private void call(String stateName, Function<SharedStore, SharedStoreInput> call) {
        calls.call(call, new SharedStoreCalls.Callback<>() {
            @Override
            public void onSuccess(SharedStoreInput result) {
                problems.onSetAside(
                        stateName, result instanceof SharedStoreInput.Repaired repaired ? repaired.setAside() : 0);
                endedReminders.onResult(stateName, result);
                feed(stateName, result);
            }

            @Override
            public void onFailure(StoreException failure) {
                onTimeout(failure);
                endedReminders.flush();
                feed(stateName, new SharedStoreInput.Failed());
            }

            @Override
            public void onTimeout(StoreException failure) {
                problems.onReconcileFailed(stateName, failure);
                listener.run();
            }
        });
    }

    private void feed(String stateName, SharedStoreInput input) {
        machine.accept(new NodeInput.OfSync(stateName, new SyncInput.OfSharedStore(input)));
    }

    @Override
    public void readClock() {
        if (readingClock) {
            return;
        }
        readingClock = true;
        calls.call(store -> store.head(MapsReplica.NAME), new SharedStoreCalls.Callback<>() {
            @Override
            public void onSuccess(SharedStore.Head head) {
                readingClock = false;
                machine.accept(new NodeInput.DatabaseClockRead(head.millis()));
            }

            @Override
            public void onFailure(StoreException failure) {
                readingClock = false;
                onTimeout(failure);
            }

            @Override
            public void onTimeout(StoreException failure) {
                log.atDebug().setCause(failure).log("The clock of the database could not be read");
            }
        });
    }

    @Override
    public void onJoinStatus(JoinStatus status) {
        boolean refused = status.mustNotWrite();
        writer.hold(
                refused || status.isPending(),
                refused ? new StoreException(Reason.FAILED, NodeRegistry.REFUSED, null) : null);
        listener.run();
    }

    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public void reconcile() {
        DurableStates.NAMES.forEach(this::reconcile);
    }

    private long reconcile(String stateName) {
        long id = ++lastRequestId;
        feed(stateName, new SharedStoreInput.Reconcile(id));
        return id;
    }

    @Override
    public void onMemberLost(int members) {
        long delay = random.nextLong(CHECK_MILLIS_PER_MEMBER * Math.max(1, members));
        DurableStates.NAMES.forEach(stateName -> feed(stateName, new SharedStoreInput.Check(delay)));
    }

    @Override
    public CompletableFuture<Void> stored(String stateName) {
        return submit(caller -> await(stateName, caller));
    }

    @Override
    public CompletableFuture<Void> reconciled(String stateName, Runnable before) {
        return submit(caller -> {
            before.run();
            long id = reconcile(stateName);
            waiters.put(id, new Waiter(stateName, caller));
            loop.schedule(
                    () -> {
                        if (waiters.remove(id) != null) {
                            caller.fail(new TimeoutException("the table of the store was not reconciled in time"));
                        }
                    },
                    RECONCILE_TIMEOUT_MILLIS);
        });
    }

    private void resumeWaiters(String stateName, long upToId) {
        new TreeMap<>(waiters.headMap(upToId, true)).forEach((id, waiter) -> {
            if (waiter.stateName().equals(stateName)) {
                waiters.remove(id);
                await(stateName, waiter.caller());
            }
        });
    }

    @Override
    public boolean isSplit() {
        return view.isSplit();
    }

    private CompletableFuture<Void> submit(Consumer<LoopCall<Void>> task) {
        return requests.submit(
                limit, 0, LoopCall.Task.of(task, this::refused, () -> new IllegalStateException("this node stopped")));
    }

    private void await(String stateName, LoopCall<Void> caller) {
        if (overflowed.containsKey(stateName)) {
            caller.fail(refused("the pending changes have reached their memory limit"));
        } else {
            writer.await(stateName, caller);
        }
    }

    private StoreException refused(String limit) {
        view.onFailure();
        return new StoreException(
                Reason.BUSY,
                "The database does not keep up: " + limit
                        + ". Changes take effect in the cluster, and are written later.",
                null);
    }

    @Override
    public void drain(List<String> stateNames, Runnable onChange) {
        listener = onChange;
        stateNames.forEach(stateName -> draining.put(stateName, reconcile(stateName)));
        watch();
    }

    /**
     * Checks regularly during the stop whether the store has gone silent. As long as it responds, it may use the whole
     * time of the hand-over.
     */
    private void watch() {
        long responses = calls.responses;
        loop.schedule(
                () -> {
                    overdue = true;
                    silent = calls.responses == responses;
                    listener.run();
                    watch();
                },
                STOP_PATIENCE_MILLIS);
    }

    /** A stop waits for a failing store only if this node has changes that neither the store nor a peer has. */
    @Override
    public Drain drained(boolean taken) {
        boolean written = writer.isIdle() && overflowed.isEmpty();
        boolean failing = view.problem().isPresent();
        if (writer.isRefused()) {
            return Drain.NOT_NEEDED;
        } else if (written && draining.isEmpty()) {
            return Drain.STORED;
        } else if ((failing || silent) && (taken || written)) {
            return Drain.UNAVAILABLE;
        }
        return failing && overdue ? Drain.NOT_STORED : Drain.PENDING;
    }

    @Override
    public int backlog() {
        return view.backlog().rows();
    }

    @Override
    public void close(long graceMillis) {
        writer.close(restores::close, graceMillis);
    }
}
