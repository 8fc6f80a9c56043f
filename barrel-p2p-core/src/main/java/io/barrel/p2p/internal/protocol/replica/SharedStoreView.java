package io.barrel.p2p.internal.protocol.replica;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of its {@link SharedStore}, over all its runs. The loop writes its volatile fields and concurrent
 * collections; any thread may read them.
 */
public final class SharedStoreView {

    private final Map<String, StoreCheckpoint> checkpoints = new ConcurrentHashMap<>();
    private final LongAdder failures = new LongAdder();
    private final LongAdder setAside = new LongAdder();

    private volatile Backlog backlog = Backlog.NONE;
    private volatile @Nullable String writeProblem;
    private volatile @Nullable String reconcileProblem;
    private volatile long storeId;
    private volatile boolean split;
    private volatile boolean hasOwnCookie;

    /**
     * The changes of this node that the store does not have yet.
     *
     * @param rows how many wait in memory
     * @param since when the oldest was made, in milliseconds since 1970; 0 if there is none
     */
    public record Backlog(int rows, long since) {

        /** Nothing waits. */
        public static final Backlog NONE = new Backlog(0, 0);

        /** How long the oldest has waited at that time, in milliseconds. */
        public long lagMillis(long wallMillis) {
            return since == 0 ? 0 : Math.max(0, wallMillis - since);
        }
    }

    /** The last checkpoint that this node has seen of a state. */
    public Optional<StoreCheckpoint> checkpoint(String stateName) {
        return Optional.ofNullable(checkpoints.get(stateName));
    }

    /** What waits to be written. */
    public Backlog backlog() {
        return backlog;
    }

    /** Why the last write or the last reconciliation failed; empty if neither did. */
    public Optional<String> problem() {
        String write = writeProblem;
        return Optional.ofNullable(write == null ? reconcileProblem : write);
    }

    /** How many calls of the store have failed or timed out. */
    public long failures() {
        return failures.sum();
    }

    /** How many rows this node has set aside. */
    public long setAside() {
        return setAside.sum();
    }

    /** A reconciliation has ended. */
    public void onReconciled(String stateName, SharedStoreOutput.Reconciled result) {
        checkpoints.put(stateName, result.checkpoint());
    }

    /** Counts rows that were set aside. */
    public void onSetAside(int rows) {
        setAside.add(rows);
    }

    /** Counts a failure. */
    public void onFailure() {
        failures.increment();
    }

    /** The random id of the tables, which their copies have too; 0 until it has been read. */
    public long storeId() {
        return storeId;
    }

    public void setStoreId(long storeId) {
        this.storeId = storeId;
    }

    /** Whether the store had a cookie of this node on record when that was last read. */
    public boolean hasOwnCookie() {
        return hasOwnCookie;
    }

    /** Any thread. */
    public void setHasOwnCookie(boolean hasOwnCookie) {
        this.hasOwnCookie = hasOwnCookie;
    }

    /** Whether a running node uses the store that this one cannot reach. */
    public boolean isSplit() {
        return split;
    }

    /** Any thread. */
    public void setSplit(boolean split) {
        this.split = split;
    }

    public void setBacklog(Backlog backlog) {
        this.backlog = backlog;
    }

    public void setWriteProblem(@Nullable String problem) {
        this.writeProblem = problem;
    }

    public void setReconcileProblem(@Nullable String problem) {
        this.reconcileProblem = problem;
    }
}
