package io.barrel.p2p.spring.boot.internal.outbox;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Change;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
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

    static final String LOGGER = "io.barrel.p2p.spring.boot.schedule.P2pReminders";

    private static final Logger log = LoggerFactory.getLogger(LOGGER);

    private static final String READ_ONLY = "is read-only";
    private static final String FOREIGN = "is not a local transaction of the DataSource that has the outbox";
    private static final String ROUTED = "is routed to another database than that with the outbox, such as a tenant's";

    /** What to do about a call that bypasses the outbox. */
    private static final String FIX =
            "Make it in a read-write transaction of the database with the cluster's tables, or call schedule before the commit and let the listener check that it happened.";

    private final OutboxRelay relay;
    private final DataSourceTransactions transactions;
    private final Transactions reporter = new Transactions(log);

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
        String cause = "A reminder is lost if the process dies right after its commit, because the transaction ";
        return code.warning("outbox", cause + reason + ".", FIX).alreadyLogged();
    }

    /** Schedules a reminder with the commit; empty if there is no transaction that can take the row. */
    public Optional<CompletionStage<Void>> schedule(String topic, String name, Reminder reminder) {
        return this.<@Nullable Void>write(new Change(topic, name, reminder), found -> null);
    }

    /** Cancels a reminder with the commit; empty if there is no transaction that can take the row. */
    public Optional<CompletionStage<Cancelled>> cancel(String topic, String name) {
        return write(new Change(topic, name, null), found -> found);
    }

    private <T extends @Nullable Object> Optional<CompletionStage<T>> write(
            Change change, Function<Cancelled, T> result) {
        OutboxTransaction transaction = Transactions.isActive() ? join(change) : null;
        return transaction == null ? Optional.empty() : Optional.of(transaction.add(change, result));
    }

    private @Nullable OutboxTransaction join(Change change) {
        for (TransactionSynchronization registered : TransactionSynchronizationManager.getSynchronizations()) {
            if (registered instanceof OutboxTransaction joined && joined.belongsTo(relay)) {
                return joined.isCommitted() ? null : joined;
            }
        }
        boolean readOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
        if (readOnly || !transactions.isCurrent()) {
            warnAfterCommit(change, readOnly ? READ_ONLY : FOREIGN);
            return null;
        }
        if (!relay.table().isInTransactionDatabase()) {
            warnAfterCommit(change, ROUTED);
            return null;
        }
        OutboxTransaction transaction = new OutboxTransaction(relay, reporter);
        TransactionSynchronizationManager.registerSynchronization(transaction);
        return transaction;
    }

    /** Not at once: the call may come from the callback of a transaction that is committed, and needs no row. */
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
                                    "The call to {} is not in the outbox, because its transaction {}: it is lost if the"
                                            + " process dies right after the commit. {} This is logged once",
                                    change.forLog(),
                                    reason,
                                    FIX);
                }
            }
        });
    }
}
