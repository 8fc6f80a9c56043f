package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.protocol.replica.SharedRow;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.store.StoreException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changes of this node to the {@link SharedStore} by {@link GroupCommit}. While the store fails, callers
 * fail at once and the rows are retried every second. Rows that exceed the memory are left to a reconciliation. On the
 * loop.
 */
final class SharedStoreWriter {

    private static final long BATCH_BYTES = 1 << 20;

    /** The heap for a waiting row, without its bytes. */
    private static final int ROW_OVERHEAD_BYTES = 160;

    private final SharedStoreCalls calls;
    private final SharedStoreView view;
    private final SharedStoreProblems problems;
    private final Supplier<SharedStore.SkewLimit> clock;
    private final long maxBytes;
    private final Runnable changed;

    private final GroupCommit<Rows> commits;

    private boolean held;
    private @Nullable StoreException foreign;
    private @Nullable StoreException refusal;
    private @Nullable StoreException problem;

    /** The last row of each key by the name of its state. */
    private static final class Rows extends GroupCommit.Batch<Rows> {
        final Map<String, Map<ByteString, SharedRow>> rows = new LinkedHashMap<>();
        int size;
        long bytes;
        long since;

        void add(String stateName, SharedRow row, long at) {
            SharedRow before = rows.computeIfAbsent(stateName, name -> new LinkedHashMap<>())
                    .put(row.entry().key(), row);
            size += before == null ? 1 : 0;
            bytes += row.entry().bytes()
                    - (before == null ? -ROW_OVERHEAD_BYTES : before.entry().bytes());
            since = since == 0 ? at : since;
        }

        boolean has(String stateName, SharedRow row) {
            return rows.getOrDefault(stateName, Map.of())
                    .containsKey(row.entry().key());
        }

        @Override
        boolean hasChangeOf(String stateName) {
            return rows.containsKey(stateName);
        }

        @Override
        long bytes() {
            return bytes;
        }

        @Override
        void addAll(Rows later) {
            later.rows.forEach((stateName, byKey) -> byKey.values().forEach(row -> add(stateName, row, later.since)));
        }

        Rows writeTo(SharedStore store, SharedStore.SkewLimit limit) {
            rows.forEach((stateName, byKey) -> store.write(stateName, List.copyOf(byKey.values()), limit));
            return this;
        }
    }

    /** @param changed run after each success, failure and timeout */
    SharedStoreWriter(
            SharedStoreCalls calls,
            SharedStoreView view,
            SharedStoreProblems problems,
            Loop loop,
            Supplier<SharedStore.SkewLimit> clock,
            long maxBytes,
            Runnable changed) {
        this.calls = calls;
        this.view = view;
        this.commits = new GroupCommit<>(
                loop,
                Rows::new,
                batch -> batch.size > 0 && !isHeld(),
                batch -> GroupCommit.LINGER_MILLIS,
                BATCH_BYTES,
                this::write);
        this.clock = clock;
        this.maxBytes = maxBytes;
        this.changed = changed;
        this.problems = problems;
        publish();
    }

    /**
     * Adds a row to the pending batch. Returns false if there is no memory for it. A row whose key is already waiting
     * is always taken, because the older row would otherwise be written after it.
     */
    boolean enqueue(String stateName, SharedRow row) {
        Rows pending = commits.pending();
        Rows inFlight = commits.inFlight();
        if (pending.bytes > maxBytes
                && !pending.has(stateName, row)
                && (inFlight == null || !inFlight.has(stateName, row))) {
            return false;
        }
        pending.add(stateName, row, clock.get().nodeMillis());
        publish();
        commits.schedule();
        return true;
    }

    /** Completes a call when the store has all rows of a state that were added until now. */
    void await(String stateName, LoopCall<Void> caller) {
        commits.await(stateName, caller, foreign != null ? foreign : refusal != null ? refusal : problem);
    }

    /**
     * Sets whether rows stay in memory instead of being written. With a failure, their callers fail and do not wait.
     */
    void hold(boolean hold, @Nullable StoreException failure) {
        held = hold;
        refusal = failure;
        onHoldChanged(failure);
    }

    /** While the tables are another cluster's, rows stay in memory and callers fail, whatever {@link #hold} says. */
    void setForeign(boolean isForeign) {
        foreign = isForeign ? new StoreException(StoreException.Reason.FAILED, LostCommitDetector.FOREIGN, null) : null;
        onHoldChanged(foreign);
        changed.run();
    }

    private void onHoldChanged(@Nullable StoreException failure) {
        if (failure != null) {
            commits.pending().fail(failure);
        }
        commits.schedule();
    }

    boolean isRefused() {
        return refusal != null || foreign != null;
    }

    private boolean isHeld() {
        return held || foreign != null;
    }

    /** Whether the store has all rows that were added. */
    boolean isIdle() {
        return commits.inFlight() == null && commits.pending().size == 0;
    }

    private void write(Rows batch) {
        SharedStore.SkewLimit limit = clock.get();
        calls.call(store -> batch.writeTo(store, limit), new SharedStoreCalls.Callback<>() {
            @Override
            public void onSuccess(Rows written) {
                commits.onCommitted(written, tookMillis -> onWritten());
            }

            @Override
            public void onFailure(StoreException failure) {
                commits.onFailed(batch);
                fail(batch, failure);
            }

            @Override
            public void onTimeout(StoreException failure) {
                fail(batch, failure);
            }
        });
    }

    private void onWritten() {
        if (problem != null) {
            problem = null;
            problems.onWritten();
        }
        publish();
        changed.run();
    }

    private void fail(Rows batch, StoreException failure) {
        problem = failure;
        problems.onWriteFailed(failure);
        batch.fail(failure);
        commits.pending().fail(failure);
        publish();
        changed.run();
    }

    private void publish() {
        Rows pending = commits.pending();
        Rows inFlight = commits.inFlight();
        view.setBacklog(
                inFlight == null
                        ? new SharedStoreView.Backlog(pending.size, pending.since)
                        : new SharedStoreView.Backlog(inFlight.size + pending.size, inFlight.since));
    }

    /** Writes the pending rows, makes a last call, and closes the store. Called after the loop has ended. */
    void close(Consumer<SharedStore> then, long graceMillis) {
        Rows last = commits.unwritten();
        SharedStore.SkewLimit limit = clock.get();
        Consumer<SharedStore> write = store -> last.writeTo(store, limit);
        calls.close(problem == null && !isHeld() ? write.andThen(then) : store -> {}, graceMillis);
    }
}
