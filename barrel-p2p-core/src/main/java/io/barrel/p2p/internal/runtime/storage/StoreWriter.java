package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.error.LinkageProblem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.io.storage.StoredEntries;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.runtime.loop.ExecutorShutdown;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.store.StoreException.Reason;
import io.barrel.p2p.store.StoreStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes changed entries to the store by {@link GroupCommit}. The loop never waits for the disk. Its state is confined
 * to the loop, which hands one batch at a time to the {@code -store} thread. That thread takes over the rest when the
 * loop has ended. A backup and the stop each set a volatile flag.
 */
public final class StoreWriter {

    /** How many deferred changes go into a transaction that somebody waits for, and into any other. */
    static final int DEFERRED_IF_AWAITED = 32;

    static final int DEFERRED_OTHERWISE = 512;

    /**
     * A transaction takes at least two deferred changes for each of its own changes, and one more for so many bytes of
     * them, which is the heap of a small tombstone. Otherwise writes would cause deferred changes faster than those are
     * written, and dropped tombstones would stay in the heap.
     */
    private static final int BYTES_PER_DEFERRED = 128;

    /** How long changes linger that are stored elsewhere sooner: in a database, or on the node that wrote to a map. */
    static final long REPLICA_LINGER_MILLIS = 200;

    /**
     * How long the values that a merge replaces are collected. A merge comes in many messages, and each transaction
     * makes a file that an operator has to import.
     */
    static final long MERGE_LINGER_MILLIS = 2_000;

    /**
     * The size at which changes stop lingering. A transaction with thousands of scattered keys rewrites most of the
     * index, so a node that catches up writes less with fewer transactions.
     */
    private static final long BATCH_BYTES = 4 << 20;

    /** How many entries are restored in one task of the loop. */
    private static final int RESTORE_BATCH_SIZE = 512;

    /**
     * The least that a healthy disk writes in a second. It only gives large transactions more time before they count
     * as hanging, so it is far below the speed of a real disk.
     */
    private static final int MIN_BYTES_PER_SECOND = 1 << 20;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.store.StoreWriter");

    private final EntryStore store;
    private final Supplier<Optional<StoreException>> refusal;
    private final StoreStatus status;
    private final StoreProblems problems;
    private final ExecutorService disk;
    private final DiskWatchdog watchdog;
    private final Loop loop;
    private final LoopCallQueue requests;
    private final Consumer<NodeInput> machine;
    private final long maxPendingBytes;
    private final InFlightLimit limit = new InFlightLimit("changes to be written to disk", GroupCommit.MAX_CALLERS);
    private final GroupCommit<WriteBatch> commits;

    /** Changes that only tidy up rows on disk. A sweep makes thousands at once, and no write is to wait for all. */
    private final WriteBatch deferred = new WriteBatch();

    private long lingerMillis = GroupCommit.LINGER_MILLIS;

    /** The size of the latest transaction, and of the one before, which it may move from the log into the file. */
    private long latestBytes;

    private long previousBytes;
    private volatile boolean backingUp;
    /** Whether {@link #close} was called, and the store is still open. */
    private volatile boolean closing;

    /** How the attempt to write a batch has ended, and how much the store holds now. */
    private record WriteResult(boolean lost, @Nullable StoreException failure, long entries, long bytes) {

        static WriteResult of(StoreException failure) {
            return new WriteResult(false, failure, 0, 0);
        }
    }

    /**
     * Creates a writer without changes.
     *
     * @param refusal says before each transaction why it must not be written, on the disk's thread
     * @param disk runs one task at a time; closed by {@link #close}
     * @param machine takes inputs, on the loop
     * @param memory how many bytes may wait for the disk at most
     */
    public StoreWriter(
            EntryStore store,
            Supplier<Optional<StoreException>> refusal,
            StoreStatus status,
            StoreProblems problems,
            ExecutorService disk,
            Loop loop,
            LoopCallQueue requests,
            Consumer<NodeInput> machine,
            long memory) {
        this.store = store;
        this.refusal = refusal;
        this.status = status;
        this.problems = problems;
        this.disk = disk;
        this.watchdog = new DiskWatchdog(disk, loop);
        this.loop = loop;
        this.requests = requests;
        this.machine = machine;
        this.maxPendingBytes = Math.min(memory, GroupCommit.MAX_PENDING_BYTES);
        this.commits = new GroupCommit<>(
                loop,
                WriteBatch::new,
                batch -> !batch.isEmpty() || !deferred.isEmpty(),
                this::lingerMillis,
                // On a small heap, lingering changes must stay far from the size at which callers are refused.
                Math.min(BATCH_BYTES, maxPendingBytes / 4),
                this::write);
    }

    /** Restores the replicated states from disk, before any task that is submitted to the loop later. Any thread. */
    public void restore(StoredEntries content) {
        content.entries().forEach((stateName, entries) -> {
            for (int from = 0; from < entries.size(); from += RESTORE_BATCH_SIZE) {
                List<ReplicaEntry> chunk = entries.subList(from, Math.min(entries.size(), from + RESTORE_BATCH_SIZE));
                loop.execute(() -> machine.accept(new NodeInput.Restored(stateName, chunk)));
            }
        });
        if (content.damaged() != null) {
            loop.execute(() -> machine.accept(new NodeInput.RewriteAll()));
        }
    }

    /** Begins to report transactions that hang. Any thread. */
    public void watchDisk(Problems reported) {
        watchdog.start(
                reported,
                () -> backingUp ? Integer.MAX_VALUE : (latestBytes + previousBytes) / MIN_BYTES_PER_SECOND,
                this::onHanging);
    }

    /** The status makes the node unready, as after a failed write. */
    private void onHanging() {
        if (status.problem().isEmpty()) {
            status.onFailure(new StoreException(Reason.BUSY, DiskWatchdog.HANGING.cause(), null));
        }
    }

    /** As {@link EntryStore#backup}; a transaction that waits for it does not hang. One at a time, not on the loop. */
    public void backup(Path to) {
        backingUp = true;
        try {
            store.backup(to);
        } finally {
            watchdog.reset();
            backingUp = false;
        }
    }

    /**
     * Lets changes linger for longer. Called if a database acknowledges the writes, so no caller waits for the disk.
     */
    void commitLessOften() {
        lingerMillis = REPLICA_LINGER_MILLIS;
    }

    private long lingerMillis(WriteBatch batch) {
        if (!batch.replaced.isEmpty()) {
            return MERGE_LINGER_MILLIS;
        }
        return batch.hasOnlyChangesOf(MapsReplica.NAME) && deferred.isEmpty() ? REPLICA_LINGER_MILLIS : lingerMillis;
    }

    /** Adds the change of an entry to those that are to be written. */
    public void enqueue(EntryChange change) {
        WriteBatch pending = commits.pending();
        boolean onDisk = deferred.removeKeyOf(change);
        if (change.deferrable() && !pending.hasKeyOf(change)) {
            deferred.add(change);
        } else {
            pending.add(onDisk ? new EntryChange(change.stateName(), change.key(), change.entry()) : change);
        }
        commits.schedule();
    }

    /** Writes the entries of a stale copy to a separate file, before the changes that follow. */
    public void setAside(String stateName, List<ReplicaEntry> entries) {
        setAside(
                stateName,
                entries,
                file -> problems.onSetAside(
                        file,
                        "The cluster has dropped tombstones from the time of this node's long downtime, so the node has copied its "
                                + DurableStates.noun(stateName) + " afresh. It had " + entries.size()
                                + " entries that the cluster does not have.",
                        "They were probably removed meanwhile; if not, import them from that file."));
    }

    /**
     * Writes a value that a merge with another origin replaces to a separate file. The values of one transaction share
     * a file.
     */
    public void saveReplaced(String stateName, ReplicaEntry value) {
        List<ReplicaEntry> values = commits.pending().replaced.computeIfAbsent(stateName, name -> new ArrayList<>());
        values.add(value);
        if (values.size() == 1) {
            setAside(
                    stateName,
                    values,
                    file -> problems.onSetAside(
                            file,
                            "A merge with data of another origin (a different cluster, or a node that started alone with an empty disk) has removed or overwritten "
                                    + values.size() + " entries of " + DurableStates.noun(stateName) + ".",
                            "To restore them, import that file with overwrite."));
        }
    }

    /** Writes entries to a separate file for any reason; {@code report} gets the file, on the disk's thread. */
    void setAside(String stateName, List<ReplicaEntry> entries, Consumer<Path> report) {
        commits.pending().toSetAside().add(new WriteBatch.SetAsideEntries(stateName, entries, report));
        commits.schedule();
    }

    /** As {@link io.barrel.p2p.internal.protocol.replica.StateGateway#awaitOnDisk}. Any thread. */
    public CompletableFuture<Void> stored(String stateName) {
        return requests.submit(
                limit,
                0,
                LoopCall.Task.of(
                        request -> await(stateName, request),
                        this::refused,
                        () -> new IllegalStateException("this node stopped")));
    }

    private void await(String stateName, LoopCall<Void> request) {
        WriteBatch pending = commits.pending();
        if (pending.hasChangeOf(stateName) && pending.bytes() > maxPendingBytes) {
            String heap = maxPendingBytes < GroupCommit.MAX_PENDING_BYTES
                    ? ", and a larger heap or memory.heap-percent allows more"
                    : "";
            request.fail(refused((maxPendingBytes >> 20) + " MiB are already queued" + heap));
        } else {
            commits.await(stateName, request, null);
        }
    }

    private StoreException refused(String limit) {
        StoreException refusal = new StoreException(
                Reason.BUSY,
                "The disk does not keep up: " + limit + ". Write less at once, or give the node a faster disk.",
                null);
        status.onFailure(refusal);
        return refusal;
    }

    private void write(WriteBatch batch) {
        // Start new lists of replaced values: a batch that fails takes changes again, but its files may be written
        // already.
        batch.replaced.clear();
        if (!commits.isFailing() && !deferred.isEmpty()) {
            int caused = 2 * batch.changes().size() + (int) (batch.bytes() / BYTES_PER_DEFERRED);
            deferred.moveTo(batch, Math.max(caused, batch.isAwaited() ? DEFERRED_IF_AWAITED : DEFERRED_OTHERWISE));
        }
        previousBytes = latestBytes;
        latestBytes = batch.bytesToWrite();
        Tasks.executeOrDrop(watchdog, () -> {
            WriteResult result = attempt(batch);
            requests.post(() -> onWritten(batch, result));
            // If this transaction has outlasted the grace period, the task of close() was dropped.
            finishIfClosing();
        });
    }

    private void setAside(WriteBatch batch) {
        Deque<WriteBatch.SetAsideEntries> left = batch.toSetAside();
        for (WriteBatch.SetAsideEntries next = left.peek(); next != null; next = left.peek()) {
            Path file = store.setAside(next.stateName(), next.entries());
            left.remove();
            next.report().accept(file);
        }
    }

    private WriteResult attempt(WriteBatch batch) {
        try {
            Optional<StoreException> refused = refusal.get();
            if (refused.isPresent()) {
                return WriteResult.of(refused.get());
            }
            setAside(batch);
            return new WriteResult(!store.write(batch.changes()), null, store.entries(), store.bytes());
        } catch (StoreException e) {
            return WriteResult.of(e);
        } catch (RuntimeException | Error e) {
            // The cause may be a native library that this platform lacks, or a lack of memory. It must become a result,
            // or no further batch would ever be written.
            String why = LinkageProblem.in(e)
                    .map(linkage -> linkage.problem() + " " + linkage.remedy())
                    .orElseGet(e::toString);
            return WriteResult.of(new StoreException(Reason.FAILED, "Nothing can be written to disk: " + why, e));
        }
    }

    private void onWritten(WriteBatch batch, WriteResult result) {
        StoreException failure = result.failure();
        if (failure != null) {
            problems.onFailure(failure);
            status.onFailure(failure);
            batch.fail(failure);
            commits.onFailed(batch);
        } else if (result.lost()) {
            commits.onFailed(batch);
            machine.accept(new NodeInput.RewriteAll());
        } else {
            commits.onCommitted(batch, tookMillis -> reportSuccess(result, tookMillis));
        }
    }

    private void reportSuccess(WriteResult result, long tookMillis) {
        if (status.problem().isPresent()) {
            problems.onRecovered();
        }
        status.onWritten(tookMillis, result.entries(), result.bytes());
    }

    /** Writes the pending changes, and closes the store and its thread. Called after the loop has ended. */
    public void close(long graceMillis) {
        closing = true;
        // If the executor refuses this task, the effect is that of a killed process.
        Tasks.executeOrDrop(disk, this::finishIfClosing);
        // An earlier interrupt would drop that task at once, and leave the store locked.
        boolean interrupted = Thread.interrupted();
        ExecutorShutdown.close(disk, graceMillis);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** On the disk's thread, so that no transaction is under way. */
    private void finishIfClosing() {
        if (!closing) {
            return;
        }
        closing = false;
        WriteBatch inFlight = commits.inFlight();
        if (inFlight != null) {
            inFlight.markAsPossiblyWritten();
        }
        WriteBatch last = commits.unwritten();
        if (!last.isEmpty() && attempt(last).failure() != null) {
            log.atWarn()
                    .log("The last changes to jobs, reminders and maps before the shutdown are not on disk; only"
                            + " other running nodes have them");
        }
        store.close();
    }
}
