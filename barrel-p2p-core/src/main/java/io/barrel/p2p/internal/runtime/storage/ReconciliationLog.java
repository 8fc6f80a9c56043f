package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.protocol.replica.SharedStoreOutput;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.store.StoreException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs how reconciliations with the shared store end, each problem once, and shows it in the view. On the loop. */
final class ReconciliationLog {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.store.SharedStore");

    private final SharedStoreView view;
    private final Set<String> failing = new HashSet<>();

    /** The rows that were set aside and not logged yet, by the name of the state. */
    private final Map<String, Integer> setAside = new HashMap<>();

    private boolean skewed;

    ReconciliationLog(SharedStoreView view) {
        this.view = view;
        view.setReconcileProblem(null);
    }

    void onFailure(String stateName, StoreException failure) {
        log.atLevel(failing.isEmpty() ? Level.WARN : Level.DEBUG)
                .log("Jobs, reminders and maps cannot be reconciled with the database: {}", failure.getMessage());
        reportSetAside(stateName);
        failing.add(stateName);
        view.setReconcileProblem(failure.getMessage());
    }

    void onReconciled(String stateName, SharedStoreOutput.Reconciled result) {
        view.onReconciled(stateName, result);
        boolean recovered = failing.remove(stateName);
        if (failing.isEmpty()) {
            view.setReconcileProblem(null);
        }
        String noun = DurableStates.noun(stateName);
        log.atLevel(recovered ? Level.INFO : Level.DEBUG)
                .log(
                        "Reconciled {} with the database: {} entries read, {} written",
                        noun,
                        result.imported(),
                        result.exported());
        reportSetAside(stateName);
        if (result.clockSkewMillis() != 0 && !skewed) {
            log.atWarn()
                    .log(
                            "The clocks of the database and of this node differ by {}. Until both are right, this node"
                                    + " deletes no expired rows: run NTP",
                            HumanDuration.of(Math.abs(result.clockSkewMillis())));
        }
        skewed = result.clockSkewMillis() != 0;
    }

    void onSetAside(String stateName, int rows) {
        view.onSetAside(rows);
        setAside.merge(stateName, rows, Integer::sum);
    }

    private void reportSetAside(String stateName) {
        Integer rows = setAside.remove(stateName);
        if (rows != null && rows > 0) {
            log.atWarn()
                    .log(
                            "The database was restored or not in use, and is older than the tombstones of the cluster. {} rows"
                                    + " of {} that the cluster does not have are set aside. They were probably removed"
                                    + " meanwhile; if not, set set_aside = false in the table of entries",
                            rows,
                            DurableStates.noun(stateName));
        }
    }

    void onForeignLineage(String stateName, int entries) {
        log.atWarn()
                .log(
                        "The {} in the database ({} entries) come from another cluster, or from an earlier one whose nodes"
                                + " lost their disks, and are merged. If these are different environments, give each its"
                                + " own cluster-name",
                        DurableStates.noun(stateName),
                        entries);
    }
}
