package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.Backoff;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.replica.ReplicaConfig;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a durable replica is reconciled with the {@link SharedStore}, and takes each {@link Reconciliation}
 * through its steps: checkpoint, digests, the rows and repairs of each page, and a new checkpoint. One request is in
 * flight at a time. On the loop.
 */
final class Reconciler {

    private static final Backoff RETRY = new Backoff(1_000, 8_000);

    private static final long NEVER = Long.MAX_VALUE;

    /** What the reconciler needs to know of its replica. */
    interface Owner {

        /** Whether the copy may be written to the store. */
        boolean mayReconcile();

        /** Rows were merged that the neighbours may lack. */
        void onImported();

        /** The copy has all that the store had. */
        void onReconciled(boolean hadCheckpoint);

        /** As {@link StartPort#awaitsReadyPods}, until the copy has synchronized with a member in service. */
        boolean isProvisional();
    }

    private final DurableEntryTable table;
    private final LineageTracker lineages;
    private final ReplicaConfig config;
    private final SyncPorts ports;
    private final RandomGenerator random;
    private final Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects;
    private final Owner owner;

    /** Whether the next reconciliation must be made by this node. */
    private boolean required;

    private boolean hasReconciled;
    private boolean withholdsCheckpoint;
    private long requestId;
    private boolean aheadOfStore;

    /** When a check was last requested; {@link #NEVER} if not since the last reconciliation began. */
    private long checkRequestedAt = NEVER;

    private long dueAt = NEVER;
    private long retryMillis = RETRY.firstMillis();

    /** Whether the reconciler backs off after a failure. No request shortens the backoff. */
    private boolean backingOff;

    private @Nullable Attempt attempt;

    /** The reconciliation in progress. */
    private static final class Attempt {
        final long requestId;

        /** The reconciliation is skipped if the store has a checkpoint that is younger than this. */
        final long maxAgeMillis;

        @Nullable
        Reconciliation reconciliation;

        boolean outdated;
        Deque<List<Integer>> pages = new ArrayDeque<>();

        /** The new checkpoint while it is being written; otherwise null. */
        @Nullable
        StoreCheckpoint checkpoint;

        Attempt(long requestId, long maxAgeMillis) {
            this.requestId = requestId;
            this.maxAgeMillis = maxAgeMillis;
        }

        Reconciliation reconciliation() {
            return Objects.requireNonNull(reconciliation, "the head is read first");
        }
    }

    Reconciler(
            DurableEntryTable table,
            LineageTracker lineages,
            ReplicaConfig config,
            SyncPorts ports,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects,
            Owner owner) {
        this.table = table;
        this.lineages = lineages;
        this.config = config;
        this.ports = ports;
        this.random = random;
        this.effects = effects;
        this.owner = owner;
    }

    /** Reconciles as soon as it may, whatever other nodes have done. */
    void require(long now) {
        required = true;
        schedule(0, now);
    }

    /** As {@link #require}, after a pause: what a reconciliation in progress has read is out of date. */
    void restart(long now) {
        if (attempt != null) {
            attempt.outdated = true;
        }
        require(now);
    }

    /** A provisional copy does not write the first checkpoint, which says that the store has the cluster's entries. */
    boolean withholdsCheckpoint() {
        return withholdsCheckpoint;
    }

    /** Reconciles again if the copy is no longer provisional. */
    void writeWithheldCheckpoint(long now) {
        if (withholdsCheckpoint && !owner.isProvisional()) {
            withholdsCheckpoint = false;
            require(now);
        }
    }

    void handle(SharedStoreInput input, long now) {
        if (input instanceof SharedStoreInput.Check check) {
            checkRequestedAt = now;
            schedule(check.delayMillis(), now);
        } else if (input instanceof SharedStoreInput.Reconcile reconcile) {
            requestId = reconcile.id();
            require(now);
        } else if (input instanceof SharedStoreInput.Written written) {
            if (!aheadOfStore) {
                table.history().onConfirmed(written.wallMillis());
            }
        } else {
            onResult(input, Objects.requireNonNull(attempt, "a result has a request"), now);
        }
    }

    /** Keeps the earliest of the requested times. The timer is set when no reconciliation is in progress. */
    private void schedule(long delayMillis, long now) {
        if (backingOff) {
            return;
        }
        dueAt = Math.min(dueAt, now + delayMillis);
        if (attempt == null) {
            effects.schedule(new ReplicaTimer.Reconcile(), Math.max(0, dueAt - now));
        }
    }

    /** The reconciliation timer has fired. */
    void begin(long now) {
        dueAt = NEVER;
        backingOff = false;
        if (!owner.mayReconcile()) {
            schedule(RETRY.firstMillis(), now);
            return;
        }
        long sinceCheck = checkRequestedAt == NEVER ? NEVER : now - checkRequestedAt;
        attempt = new Attempt(requestId, required ? 0 : Math.min(sinceCheck, ports.reconcileMillis()));
        required = false;
        checkRequestedAt = NEVER;
        request(new SharedStoreOutput.ReadHead());
    }

    private void onResult(SharedStoreInput result, Attempt current, long now) {
        if (result instanceof SharedStoreInput.Failed || current.outdated || lineages.isStale()) {
            retry(now);
        } else if (result instanceof SharedStoreInput.HeadRead read) {
            current.reconciliation = new Reconciliation(table, config, ports, read.head());
            aheadOfStore = current.reconciliation.isAheadOfStore();
            StoreCheckpoint recent = current.reconciliation.checkpointWithin(current.maxAgeMillis, ports.isAlive());
            if (recent == null) {
                checkLineage(current.reconciliation.lastCheckpoint());
                request(new SharedStoreOutput.ReadDigests());
            } else {
                end(current, recent, now);
            }
        } else if (result instanceof SharedStoreInput.DigestsRead read) {
            current.pages = table.digests().differences(read.digests());
            proceed(current, now);
        } else if (result instanceof SharedStoreInput.RowsRead read) {
            compare(current, read.rows(), now);
        } else if (result instanceof SharedStoreInput.Repaired) {
            proceed(current, now);
        } else {
            throw new UnhandledCaseException(result);
        }
    }

    /** Nodes that begin together on an empty store may begin two lineages, which is no merge. */
    private void checkLineage(@Nullable StoreCheckpoint last) {
        if (last == null || !table.history().isForeign(last.copy())) {
            return;
        }
        boolean bothAreOld = lineages.isNewlyForeign(last.copy());
        if (bothAreOld || !hasReconciled) {
            table.lineageMerge().onMet(ports.wallMillis().getAsLong());
        }
        if (bothAreOld) {
            request(new SharedStoreOutput.ForeignLineage(last.copy().entries()));
        }
    }

    /** Goes on after an overflow, because later pages may have the removals that make room. */
    private void compare(Attempt current, List<SharedRow> rows, long now) {
        int imported = current.reconciliation().imported();
        SharedStoreOutput.Repair repair = current.reconciliation().compare(current.pages.remove(), rows);
        if (current.reconciliation().imported() != imported) {
            owner.onImported();
        }
        if (repair.isEmpty()) {
            proceed(current, now);
        } else {
            request(repair);
        }
    }

    private void proceed(Attempt current, long now) {
        if (!current.pages.isEmpty()) {
            request(new SharedStoreOutput.ReadRows(current.pages.element()));
        } else if (current.reconciliation().hasOverflowed()) {
            retry(now);
        } else if (current.checkpoint == null) {
            SharedStoreOutput.Repair last = current.reconciliation().finish(lineages, random);
            withholdsCheckpoint =
                    owner.isProvisional() && current.reconciliation().lastCheckpoint() == null;
            current.checkpoint = current.reconciliation().checkpoint(last, withholdsCheckpoint);
            request(last);
        } else {
            current.reconciliation().onCompleted();
            end(current, current.checkpoint, now);
            owner.onReconciled(current.reconciliation().lastCheckpoint() != null);
        }
    }

    private void end(Attempt current, StoreCheckpoint checkpoint, long now) {
        attempt = null;
        hasReconciled = true;
        retryMillis = RETRY.firstMillis();
        schedule(ports.reconcileMillis() + random.nextLong(ports.reconcileMillis() / 10 + 1), now);
        request(current.reconciliation().result(current.requestId, checkpoint));
    }

    /** A store that has failed may come back from a backup, so its checkpoint proves nothing. */
    private void retry(long now) {
        attempt = null;
        required = true;
        dueAt = NEVER;
        schedule(retryMillis, now);
        backingOff = true;
        retryMillis = RETRY.after(retryMillis);
    }

    private void request(SharedStoreOutput output) {
        effects.emit(new SyncOutput.OfSharedStore(output));
    }
}
