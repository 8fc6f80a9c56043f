package io.barrel.p2p.spring.boot.internal.outbox;

import io.barrel.p2p.spring.boot.internal.jdbc.OutboxTable;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A transaction whose calls have rows in the outbox. Each is inserted at its call, because a call may come too late for
 * {@link #beforeCommit}. Used by the thread of the transaction.
 */
final class OutboxTransaction extends ReminderTransaction {

    private static final Logger log = LoggerFactory.getLogger(LOGGER);

    private final OutboxRelay relay;
    private final OutboxTable table;
    private final IdentityHashMap<Call<?>, String> rows = new IdentityHashMap<>(2);

    /** How many calls are known to precede the commit. Spring does not tell whether later ones follow it. */
    private int beforeCompletion;

    private boolean inDoubt;

    OutboxTransaction(OutboxRelay relay, Transactions reporter) {
        super(relay.reminders(), reporter);
        this.relay = relay;
        this.table = relay.table();
    }

    private String row(Call<?> call) {
        return Objects.requireNonNull(rows.get(call));
    }

    @Override
    void record(Call<?> call) {
        rows.put(call, table.insert(call.prepared.entry()));
    }

    @Override
    boolean recordAgain(Call<?> call, boolean isCancelled) {
        if (isCancelled) {
            table.withdraw(row(call));
            return false;
        }
        // The application may have rolled back to a savepoint that Spring does not know.
        return table.update(row(call), call.prepared.entry());
    }

    @Override
    void beforeCommit() {
        try {
            super.beforeCommit();
        } catch (TransactionTimedOutException e) {
            // Spring would take it for a failure of the commit, and not roll back.
            throw new QueryTimeoutException(e.getMessage(), e);
        }
        beforeCompletion = calls.size();
    }

    @Override
    public void beforeCompletion() {
        beforeCompletion = calls.size();
        List<TransactionSynchronization> all = TransactionSynchronizationManager.getSynchronizations();
        if (committing && !equals(all.get(all.size() - 1))) {
            inDoubt = calls.stream().filter(call -> call.isInForce).limit(1).anyMatch(this::hasLostRow);
        }
    }

    /** If a later callback has caught a failed statement's exception, the commit may roll back without an error. */
    private boolean hasLostRow(Call<?> call) {
        try {
            return !table.has(row(call));
        } catch (DataAccessException e) {
            log.atDebug().setCause(e).log("The transaction with the row {} was aborted", row(call));
            return true;
        }
    }

    @Override
    void onEnd(int reported) {
        int status = inDoubt && reported == STATUS_COMMITTED ? STATUS_UNKNOWN : reported;
        for (int i = 0; i < calls.size(); i++) {
            Call<?> call = calls.get(i);
            if (call.isInForce && status == STATUS_COMMITTED) {
                boolean isDurable = i < beforeCompletion;
                String fallback = isDurable ? "Its row stays in the outbox, and takes effect later" : null;
                relay.onCommitted(
                        new OutboxTable.Row(row(call), call.prepared.entry()), apply(call, fallback, isDurable));
            } else if (call.isInForce && status == STATUS_UNKNOWN) {
                failInDoubt(call, "If it was, its row in the outbox will");
            } else {
                withdrawFromOuterTransaction(call);
                failRolledBack(call);
            }
        }
        // Some managers report a commit whose response was lost as a rollback.
        if (status == STATUS_UNKNOWN || (status == STATUS_ROLLED_BACK && committing)) {
            relay.onUnknownResult();
        }
    }

    /** What was rolled back may be a transaction of another data source, within the one that has the row. */
    private void withdrawFromOuterTransaction(Call<?> call) {
        if (call.isInForce && DataSourceTransactions.areSeveral()) {
            try {
                table.withdraw(row(call));
            } catch (DataAccessException e) {
                log.atDebug().setCause(e).log("The connection with the row {} has failed", row(call));
            }
        }
    }
}
