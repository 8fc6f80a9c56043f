package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.disk.IncidentFile;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.protocol.replica.SharedStoreOutput;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.store.StoreException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** Reports the failures and incidents of the shared store, as problems and in its view. On the loop. */
final class SharedStoreProblems {

    private final Problems problems;
    private final SharedStoreView view;
    private final Set<String> unreconciled = new HashSet<>();

    /** The rows that were set aside and not reported yet, by the name of the state. */
    private final Map<String, Integer> setAside = new HashMap<>();

    private final LongSupplier wallMillis;

    SharedStoreProblems(Problems problems, SharedStoreView view, IncidentFile incidents, LongSupplier wallMillis) {
        this.problems = problems;
        this.view = view;
        this.wallMillis = wallMillis;
        view.setWriteProblem(null);
        view.setReconcileProblem(null);
        problems.check(() -> incidents.read().stream()
                .map(incident -> ProblemCode.DATABASE_DIVERGED.warning(
                        "%08x".formatted(incident.hashCode()),
                        incident,
                        "Check the application's data of that time. Then acknowledge this by deleting "
                                + incidents.path() + ".")));
    }

    void onWriteFailed(StoreException failure) {
        view.setWriteProblem(failure.getMessage());
        raise(failure);
    }

    void onWritten() {
        view.setWriteProblem(null);
        clearIfRecovered();
    }

    void onOverflow(String stateName) {
        problems.raise(ProblemCode.GUARANTEE_WEAKENED.warning(
                "database:" + stateName,
                "Too many changes of " + DurableStates.noun(stateName)
                        + " wait for the database. Further ones take"
                        + " effect in the cluster, and are written by the next reconciliation.",
                "Check the database, or write less at once."));
    }

    void onCaughtUp(String stateName) {
        problems.clear(ProblemCode.GUARANTEE_WEAKENED, "database:" + stateName);
    }

    void onReconcileFailed(String stateName, StoreException failure) {
        unreconciled.add(stateName);
        view.setReconcileProblem(failure.getMessage());
        raise(failure);
        reportSetAside(stateName);
    }

    void onReconciled(String stateName, SharedStoreOutput.Reconciled result) {
        view.onReconciled(stateName, result);
        if (unreconciled.remove(stateName) && unreconciled.isEmpty()) {
            view.setReconcileProblem(null);
            clearIfRecovered();
        }
        reportSetAside(stateName);
        if (result.clockSkewMillis() == 0) {
            problems.clear(ProblemCode.WRONG_CLOCK, "database");
        } else {
            problems.raise(ProblemCode.WRONG_CLOCK.warning(
                    "database",
                    "The clocks of the database and of this node differ by "
                            + HumanDuration.of(Math.abs(result.clockSkewMillis()))
                            + ". Until both are right, this node deletes no expired rows.",
                    "Run NTP on both hosts."));
        }
    }

    private void raise(StoreException failure) {
        problems.raise(ProblemCode.DATABASE_FAILING
                .error(
                        "store",
                        String.valueOf(failure.getMessage()),
                        "Check the database and the connection pool. The node retries automatically.")
                .causedBy(failure.getCause()));
    }

    private void clearIfRecovered() {
        if (view.problem().isEmpty()) {
            problems.clear(ProblemCode.DATABASE_FAILING, "store");
        }
    }

    void onSetAside(String stateName, int rows) {
        view.onSetAside(rows);
        setAside.merge(stateName, rows, Integer::sum);
    }

    private void reportSetAside(String stateName) {
        Integer rows = setAside.remove(stateName);
        if (rows != null && rows > 0) {
            problems.raise(ProblemCode.ENTRIES_SET_ASIDE.warning(
                    DurableStates.noun(stateName) + " at " + Instant.ofEpochMilli(wallMillis.getAsLong()),
                    "The database was restored or not in use, and is older than the tombstones of the cluster. " + rows
                            + " rows of " + DurableStates.noun(stateName)
                            + " that the cluster does not have are set aside.",
                    "They were probably removed meanwhile; if not, set set_aside = false in the table of entries."
                            + " A restart of this node ends this problem."));
        }
    }

    void onForeignLineage(String stateName, int entries) {
        problems.record(ProblemCode.ENTRIES_IN_DOUBT.warning(
                "merged " + DurableStates.noun(stateName),
                "The " + DurableStates.noun(stateName) + " in the database (" + entries + " entries) come from another"
                        + " cluster, or from an earlier one whose nodes lost their disks, and are merged.",
                "If these are different environments, give each its own cluster-name."));
    }
}
