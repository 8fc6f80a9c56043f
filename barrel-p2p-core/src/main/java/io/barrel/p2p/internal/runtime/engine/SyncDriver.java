package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.concurrent.CoalescingTask;
import io.barrel.p2p.internal.io.disk.MembersFile;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.node.HandOverResult;
import io.barrel.p2p.internal.node.HandOverResult.Outcome;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.StartWait;
import io.barrel.p2p.internal.node.StorageEffects;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ImportCommand;
import io.barrel.p2p.internal.protocol.replica.LastMembers;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedStoreOutput;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.internal.protocol.replica.SyncNotice;
import io.barrel.p2p.internal.protocol.replica.SyncOutput;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.storage.Durability;
import io.barrel.p2p.internal.runtime.storage.Durability.Drain;
import io.barrel.p2p.internal.runtime.storage.StoreWriter;
import io.barrel.p2p.internal.state.map.MapChange;
import io.barrel.p2p.internal.state.reminder.ReminderCommand;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies the sync and hand-over outputs of durable state, and completes the calls that wait for them. On the loop,
 * unless noted.
 */
final class SyncDriver implements StorageEffects {

    private static final int MAX_WAITING = 65_536;

    /** How long the hand-over to a peer may go on once the shared store has everything. */
    private static final long HAND_OVER_BESIDE_STORE_MILLIS = 3_000;

    private final NodeId self;
    private final Loop loop;
    private final LoopCallQueue requests;
    private final StoreWriter store;
    private final Durability durability;
    private final Consumer<NodeInput> machine;

    private final Supplier<DurableStates> durableStates;
    private final BooleanSupplier cutOff;
    private final MembersFile membersFile;
    private final CoalescingTask saveMembers;
    private final SyncLog log;
    private final InFlightLimit limit = new InFlightLimit("calls that wait for the synchronization", MAX_WAITING);
    private final InFlightLimit stops = new InFlightLimit("hand-overs", 1);
    private final Set<LoopCall<Boolean>> waiting = new LinkedHashSet<>();
    private @Nullable LoopCall<Void> handOver;

    /** How the hand-over to a peer has ended, while the shared store is still being written. */
    private @Nullable HandOverResult handedOver;

    private boolean handOverLimited;

    /** Whether the application has changed a map or a reminder since the start. */
    private boolean tookWrites;

    /** What the {@code -disk} thread is to record; null to delete the record. */
    private volatile @Nullable LastMembers members;

    /**
     * Has no waiting call yet.
     *
     * @param cutOff whether this node has seed nodes, and has reached no other node since its start
     */
    SyncDriver(
            NodeContext context,
            StoreWriter store,
            Durability durability,
            Consumer<NodeInput> machine,
            Supplier<DurableStates> durableStates,
            BooleanSupplier cutOff) {
        this.self = context.self().node();
        this.loop = context.loop;
        this.requests = context.requests;
        this.store = store;
        this.durability = durability;
        this.machine = machine;
        this.cutOff = cutOff;
        this.membersFile = new MembersFile(context.data);
        this.saveMembers = new CoalescingTask(context.threads.disk, () -> {
            if (!context.joinsManually) {
                membersFile.forgetManualJoin();
            }
            if (!context.data.isDeleted()) {
                Optional.ofNullable(members).ifPresentOrElse(membersFile::write, membersFile::delete);
            }
        });
        this.durableStates = durableStates;
        this.log = new SyncLog(self, context.data.path(), loop, context.problems, durableStates);
    }

    /** As {@link io.barrel.p2p.internal.protocol.replica.StateGateway#awaitSynchronized}. Any thread. */
    CompletableFuture<Boolean> awaitSynchronized(long timeoutMillis) {
        return isSynchronized()
                ? CompletableFuture.completedFuture(true)
                : submit(limit, request -> await(request, timeoutMillis));
    }

    private boolean isSynchronized() {
        return durableStates.get().phase() == SyncView.Phase.SYNCHRONIZED;
    }

    private void await(LoopCall<Boolean> request, long timeoutMillis) {
        if (isSynchronized()) {
            request.complete(true);
            return;
        }
        waiting.add(request);
        if (timeoutMillis > 0) {
            loop.schedule(
                    () -> {
                        waiting.remove(request);
                        request.complete(false);
                    },
                    timeoutMillis);
        }
    }

    /**
     * Hands the durable state over, and blocks until that is done. Not on the loop; the node must have left.
     *
     * @param before run on the loop first, to apply the writes that were accepted
     */
    void handOver(Duration timeout, Runnable before, NodeRuntime runtime) {
        CompletableFuture<Void> ended = submit(stops, request -> {
            handOver = request;
            before.run();
            durability.drain(durableStates.get().completeNames(), this::endHandOver);
            machine.accept(new NodeInput.HandOver(timeout.toMillis()));
        });
        try {
            runtime.await(ended, timeout.plusMillis(NodeEngine.GRACE_MILLIS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            log.onHandOverAbandoned(e);
        } catch (ExecutionException | TimeoutException e) {
            if (durability.backlog() > 0) {
                log.onChangesNotStored(durability.backlog());
            } else {
                log.onHandOverAbandoned(e);
            }
        }
    }

    private <T> CompletableFuture<T> submit(InFlightLimit limit, Consumer<LoopCall<T>> begin) {
        return requests.submit(
                limit,
                0,
                LoopCall.Task.of(
                        begin,
                        full -> new IllegalStateException(self + " cannot wait: " + full),
                        () -> new IllegalStateException(self + " stopped")));
    }

    @Override
    public void persist(EntryChange change) {
        store.enqueue(change);
        if (change.entry() != null && !change.key().isEmpty() && !change.deferrable()) {
            durability.onChange();
        }
    }

    @Override
    public void onHandedOver(HandOverResult result) {
        handedOver = handedOver == null ? result : handedOver;
        endHandOver();
    }

    @Override
    public void saveMembers(LastMembers latest) {
        members = latest;
        saveMembers.submit();
    }

    @Override
    public void forgetMembers() {
        members = null;
        saveMembers.submit();
    }

    @Override
    public void onBootstrapTimeout(StartWait given) {
        log.onBootstrapTimeout(given);
    }

    private void endHandOver() {
        LoopCall<Void> call = handOver;
        HandOverResult result = handedOver;
        if (call == null) {
            return;
        }
        if (result == null) {
            limitHandOver();
            return;
        }
        switch (durability.drained(result.recipient() != null)) {
            case NOT_NEEDED -> {
                if (result.outcome() == Outcome.NOBODY_STAYS && tookWrites && cutOff.getAsBoolean()) {
                    log.onStoppingCutOff();
                } else {
                    log.onHandedOver(result);
                }
            }
            case STORED ->
                log.onStoredInDatabase(
                        result, !durableStates.get().completeNames().isEmpty());
            case UNAVAILABLE -> log.onDatabaseUnavailable(result);
            case NOT_STORED -> log.onChangesNotStored(durability.backlog());
            case PENDING -> {
                return;
            }
        }
        call.complete(null);
        handOver = null;
    }

    private void limitHandOver() {
        if (!handOverLimited
                && durability.drained(false) == Drain.STORED
                && durableStates.get().completeNames().equals(DurableStates.NAMES)) {
            handOverLimited = true;
            loop.schedule(
                    () -> onHandedOver(new HandOverResult(Outcome.TIMED_OUT, null, Map.of())),
                    HAND_OVER_BESIDE_STORE_MILLIS);
        }
    }

    /** Notes the writes that a stop may lose. Jobs do not count, because each start declares them again. */
    void onCommandCompleted(StateCommand command, CommandResult result) {
        tookWrites = tookWrites || (result.outcome() == CommandResult.Outcome.DONE && isDurableWrite(command));
    }

    private static boolean isDurableWrite(StateCommand command) {
        return command instanceof MapChange.Put put
                ? !put.ephemeral()
                : command instanceof MapChange
                        || command instanceof ReminderCommand.Set
                        || command instanceof ReminderCommand.Cancel
                        || command instanceof ImportCommand;
    }

    /** A member that is suspected or dead may have left rows in the shared store that nobody knows of. */
    void onEvent(NodeEvent event, Roster roster) {
        if (event instanceof MemberSuspected || (event instanceof MemberDown down && !down.left())) {
            durability.onMemberLost(roster.count(MemberStatus.ALIVE));
        }
    }

    @Override
    public void readDatabaseClock() {
        durability.readClock();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the result is fed back to the replicated state
    @Override
    public void awaitDisk(String stateName, SyncOutput.AwaitDisk request) {
        store.stored(stateName).whenComplete((done, failure) -> {
            NodeInput response = new NodeInput.OfSync(stateName, new SyncInput.DiskFlushed(request, failure == null));
            requests.post(() -> machine.accept(response));
        });
    }

    @Override
    public void applyToSharedStore(String stateName, SharedStoreOutput output) {
        durability.apply(stateName, output);
    }

    @Override
    public void setAside(String stateName, List<ReplicaEntry> entries) {
        store.setAside(stateName, entries);
    }

    @Override
    public void saveReplaced(String stateName, ReplicaEntry value) {
        store.saveReplaced(stateName, value);
    }

    @Override
    public void onSyncNotice(String stateName, SyncNotice notice) {
        // At the start, the shared store makes up for silent peers.
        boolean loads =
                durability.isShared() && !durableStates.get().completeNames().contains(stateName);
        if (!loads || !(notice instanceof SyncNotice.TimedOut)) {
            log.report(stateName, notice);
        }
        if (isSynchronized()) {
            waiting.forEach(request -> request.complete(true));
            waiting.clear();
        }
    }
}
