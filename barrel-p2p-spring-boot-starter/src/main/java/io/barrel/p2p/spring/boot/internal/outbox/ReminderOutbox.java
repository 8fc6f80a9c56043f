package io.barrel.p2p.spring.boot.internal.outbox;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Change;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Writes changes of reminders to the outbox, in the transaction of the calling thread. Any thread may call it; it
 * shares only the concurrent set of logged reasons.
 */
public final class ReminderOutbox {

    private static final Logger log = LoggerFactory.getLogger(ReminderTransaction.LOGGER);

    private static final String FOREIGN = "is not a local transaction of the DataSource that has the outbox";
    private static final String ROUTED = "is routed to another database than that with the outbox, such as a tenant's";

    /** What to do about a call that bypasses the outbox. */
    private static final String FIX =
            "Use a transaction of the database with the cluster's tables, or let the listener check that its work is still needed.";

    private final OutboxRelay relay;
    private final DataSourceTransactions transactions;

    /** The reasons that were logged. */
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /** Creates an outbox without a connection. */
    public ReminderOutbox(OutboxRelay relay, DataSource dataSource) {
        this.relay = relay;
        this.transactions = new DataSourceTransactions(dataSource);
    }

    /** Why calls have bypassed the outbox. */
    public Stream<Problem> problems() {
        return warned.stream()
                .filter(reason -> !reason.equals(ROUTED) || !relay.table().hasMoved())
                .map(ReminderOutbox::problem);
    }

    private static Problem problem(String reason) {
        ProblemCode code = reason.equals(ROUTED) ? ProblemCode.DATABASE_ROUTING : ProblemCode.GUARANTEE_WEAKENED;
        String cause =
                "A crash during a commit can lose the replacement or cancellation of a reminder, because the transaction ";
        return code.warning("outbox", cause + reason + ".", FIX).alreadyLogged();
    }

    /** The rows for the calling thread's transaction, whose first change this is; null if it cannot take rows. */
    @Nullable
    ReminderTransaction begin(Change change, Transactions reporter) {
        if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            // Its commit writes nothing that the change would have to agree with.
            return null;
        }
        if (!transactions.isCurrent()) {
            warnAfterCommit(change, FOREIGN);
            return null;
        }
        if (!relay.table().isInTransactionDatabase()) {
            warnAfterCommit(change, ROUTED);
            return null;
        }
        return new OutboxTransaction(relay, reporter);
    }

    /** A transaction that is rolled back needs no row. */
    private void warnAfterCommit(Change change, String reason) {
        if (warned.contains(reason)) {
            return;
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                if (warned.add(reason)) {
                    log.atWarn()
                            .addKeyValue("topic", change.topic())
                            .log(
                                    "The call to {} is not in the outbox. {} {} This is logged once",
                                    change.forLog(),
                                    problem(reason).cause(),
                                    FIX);
                }
            }
        });
    }
}
