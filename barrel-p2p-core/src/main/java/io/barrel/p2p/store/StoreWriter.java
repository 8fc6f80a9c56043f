package io.barrel.p2p.store;

import io.barrel.p2p.error.LinkageProblem;
import io.barrel.p2p.loop.Executors;
import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.node.NodeOutput;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.store.StoreException.Reason;
import io.barrel.p2p.transport.Loop;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes changed entries to the store, with group commit. Changes that a caller waits for are written at once, or
 * after the transaction in flight, so many writers share a transaction. Others linger for {@value #GATHER_MILLIS} ms,
 * or until they reach a megabyte. The loop never waits for the disk. After a failure, it retries every second. On the
 * loop, except {@link #stored} and {@link #end}.
 */
public final class StoreWriter {

    /** How long changes are collected if nobody waits for them. */
    static final long GATHER_MILLIS = 20;

    /** With this many bytes, changes are written at once. */
    static final long MAX_GATHERED = 1 << 20;

    /** If more bytes than this wait for the disk, further callers are refused. Less on small heaps. */
    private static final long MAX_WAITING = 64 << 20;

    /** The time between a failure and the next attempt. */
    static final long RETRY_MILLIS = 1_000;

    /**
     * A write is acknowledged no sooner than this after it began. Timestamps have milliseconds, so what the caller
     * then does on another node has a later one.
     */
    private static final long COMMIT_WAIT_MICROS = 1_000;

    /** How many deferred changes go into a transaction that somebody waits for, and into any other. */
    static final int DEFERRED_IF_AWAITED = 32;

    static final int DEFERRED_OTHERWISE = 512;

    /** How many entries are restored in one task of the loop. */
    private static final int PORTION = 512;

    private static final int MAX_REQUESTS = 65_536;

    private static final Logger log = LoggerFactory.getLogger(StoreWriter.class);

    private final EntryStore store;
    private final StoreStatus status;
    private final ExecutorService disk;
    private final Loop loop;
    private final Requests requests;
    private final Consumer<NodeInput> machine;
    private final long mostWaiting;
    private final Limit limit = new Limit("changes to be written to disk", MAX_REQUESTS);
    private Batch waiting = new Batch();

    /** Changes that only tidy up rows which are on disk. A sweep makes thousands at once, and no write is to wait for all. */
    private final Batch deferred = new Batch();

    private @Nullable Batch underWay;
    private Loop.@Nullable Cancellable next;
    private boolean failing;

    /** How the attempt to write a batch has ended, and how much the store holds now. */
    private record Result(boolean lost, @Nullable StoreException failure, long entries, long bytes) {

        static Result of(StoreException failure) {
            return new Result(false, failure, 0, 0);
        }
    }

    /**
     * Creates it without changes.
     *
     * @param disk runs one task at a time; closed by {@link #end}
     * @param machine takes inputs, on the loop
     * @param memory how many bytes may wait for the disk at most
     */
    public StoreWriter(
            EntryStore store,
            StoreStatus status,
            ExecutorService disk,
            Loop loop,
            Requests requests,
            Consumer<NodeInput> machine,
            long memory) {
        this.store = store;
        this.status = status;
        this.disk = disk;
        this.loop = loop;
        this.requests = requests;
        this.machine = machine;
        this.mostWaiting = Math.min(memory, MAX_WAITING);
    }

    /** Restores the replicated states from disk, before any task that is submitted to the loop later. Any thread. */
    public void restore(StoredEntries content) {
        content.entries().forEach((part, entries) -> {
            for (int from = 0; from < entries.size(); from += PORTION) {
                List<ReplicaEntry> portion = entries.subList(from, Math.min(entries.size(), from + PORTION));
                loop.execute(() -> machine.accept(new NodeInput.Restored(part, portion)));
            }
        });
        if (content.damaged() != null) {
            loop.execute(() -> machine.accept(new NodeInput.KeepAll()));
        }
    }

    /** An entry has changed. */
    public void keep(NodeOutput.Keep change) {
        boolean onDisk = deferred.removeKeyOf(change);
        if (change.deferrable() && !waiting.hasKeyOf(change)) {
            deferred.add(change);
        } else {
            waiting.add(onDisk ? new NodeOutput.Keep(change.part(), change.key(), change.entry()) : change);
        }
        writeSoon();
    }

    /** Writes entries to a separate file, before the changes that follow. */
    public void setAside(String part, List<ReplicaEntry> entries) {
        waiting.toSetAside().add(new Batch.Aside(part, entries));
        writeSoon();
    }

    /** As {@link io.barrel.p2p.replica.PartPort#stored}. Any thread. */
    public CompletableFuture<Void> stored(String part) {
        return requests.submit(
                limit,
                0,
                Request.Task.of(
                        request -> await(part, request),
                        this::refused,
                        () -> new IllegalStateException("this node stopped")));
    }

    private void await(String part, Request<Void> request) {
        if (waiting.concerns(part)) {
            if (waiting.bytes() > mostWaiting) {
                String heap = mostWaiting < MAX_WAITING ? ", and a larger heap or memory.heap-percent allows more" : "";
                request.fail(refused((mostWaiting >> 20) + " MiB wait already" + heap));
            } else {
                waiting.add(request);
                writeSoon();
            }
        } else if (underWay != null && underWay.concerns(part)) {
            underWay.add(request);
        } else {
            request.complete(null);
        }
    }

    private StoreException refused(String limit) {
        StoreException refusal = new StoreException(
                Reason.BUSY,
                "The disk does not keep up: " + limit + ". Write less at once, or give the node a faster disk.",
                null);
        status.failed(refusal);
        return refusal;
    }

    private void writeSoon() {
        if (underWay != null || (waiting.isEmpty() && deferred.isEmpty())) {
            return;
        }
        if ((waiting.isAwaited() || waiting.bytes() >= MAX_GATHERED) && !failing) {
            write();
        } else if (next == null) {
            next = loop.schedule(this::write, failing ? RETRY_MILLIS : GATHER_MILLIS);
        }
    }

    private void write() {
        if (next != null) {
            next.cancel();
            next = null;
        }
        if (!failing) {
            deferred.moveTo(waiting, waiting.isAwaited() ? DEFERRED_IF_AWAITED : DEFERRED_OTHERWISE);
        }
        Batch batch = waiting;
        long begun = loop.nowMicros();
        try {
            disk.execute(() -> {
                Result result = attempt(batch);
                requests.post(() -> afterCommitWait(batch, result, loop.nowMicros() - begun));
            });
        } catch (RejectedExecutionException e) {
            log.atDebug().log("Nothing more is written: the node stops");
            return;
        }
        underWay = batch;
        waiting = new Batch();
    }

    private void afterCommitWait(Batch batch, Result result, long tookMicros) {
        if (tookMicros < COMMIT_WAIT_MICROS && result.failure() == null && !result.lost() && batch.isAwaited()) {
            loop.schedule(() -> written(batch, result, 0), 1);
        } else {
            written(batch, result, tookMicros / 1_000);
        }
    }

    private void setAside(Batch batch) {
        Deque<Batch.Aside> left = batch.toSetAside();
        for (Batch.Aside next = left.peek(); next != null; next = left.peek()) {
            Path file = store.setAside(next.part(), next.entries());
            left.remove();
            log.atWarn()
                    .addKeyValue("filePath", file)
                    .log(
                            "This node was down for longer than its cluster keeps tombstones, and has copied its {} afresh."
                                    + " {} entries that the cluster does not have are now in {}. They were probably"
                                    + " removed meanwhile; if not, import them from that file",
                            DurableParts.noun(next.part()),
                            next.entries().size(),
                            file);
        }
    }

    private Result attempt(Batch batch) {
        try {
            setAside(batch);
            return new Result(!store.write(batch.changes()), null, store.entries(), store.bytes());
        } catch (StoreException e) {
            return Result.of(e);
        } catch (RuntimeException | Error e) {
            // Such as a library that this platform does not have, or a lack of memory. Without a result, nothing
            // would be written any more.
            String why = LinkageProblem.in(e)
                    .map(linkage -> linkage.problem() + " " + linkage.remedy())
                    .orElseGet(e::toString);
            return Result.of(new StoreException(Reason.FAILED, "Nothing can be written to disk: " + why, e));
        }
    }

    private void written(Batch batch, Result result, long tookMillis) {
        underWay = null;
        StoreException failure = result.failure();
        if (failure == null && !result.lost()) {
            tellOfSuccess(result, tookMillis);
            batch.takeRequests().forEach(request -> request.complete(null));
        } else {
            if (failure != null) {
                tellOfFailure(failure);
                batch.takeRequests().forEach(request -> request.fail(failure));
            }
            batch.addAll(waiting);
            waiting = batch;
            failing = true;
        }
        if (result.lost()) {
            machine.accept(new NodeInput.KeepAll());
        }
        writeSoon();
    }

    private void tellOfSuccess(Result result, long tookMillis) {
        if (status.problem().isPresent()) {
            log.atInfo().log("Jobs, reminders and maps are written to disk again");
        }
        failing = false;
        status.wrote(tookMillis, result.entries(), result.bytes());
    }

    private void tellOfFailure(StoreException failure) {
        boolean news = status.problem()
                .filter(former -> former.reason() == failure.reason())
                .isEmpty();
        log.atLevel(news ? Level.ERROR : Level.DEBUG)
                .setCause(failure.getCause())
                .addKeyValue("reason", failure.reason().word())
                .log("Jobs, reminders and maps cannot be written to disk: {}", failure.getMessage());
        status.failed(failure);
    }

    /** Writes what waits, and closes the store and its thread. After the loop has ended. */
    public void end(long graceMillis) {
        Batch last = new Batch();
        if (underWay != null) {
            last.addAll(underWay);
        }
        last.addAll(waiting);
        try {
            disk.execute(() -> {
                if (!last.isEmpty() && attempt(last).failure() != null) {
                    log.atWarn().log("The last changes to jobs, reminders and maps before the stop are not on disk");
                }
                store.close();
            });
        } catch (RejectedExecutionException e) {
            // The process counts as killed.
        }
        Executors.close(disk, graceMillis);
    }
}
