package io.barrel.p2p.spring.boot.internal.outbox;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.client.schedule.PreparedReminders;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Change;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.internal.state.reminder.ReminderNames;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.TopicStatus;
import io.barrel.p2p.spring.boot.internal.support.ThreadTransaction;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The node's reminders, whose changes follow the transaction of the calling thread. Needs spring-tx.
 * Any thread may call it; it has no state of its own.
 */
public final class TransactionalReminders implements Reminders {

    private final RemindersClient node;
    private final PreparedReminders prepared;
    private final @Nullable ReminderOutbox outbox;
    private final Transactions transactions = new Transactions(LoggerFactory.getLogger(ReminderTransaction.LOGGER));

    /** Wraps a node's reminders. The outbox is null if there is none. */
    public TransactionalReminders(RemindersClient node, @Nullable ReminderOutbox outbox) {
        this.node = node;
        this.prepared = node.prepared();
        this.outbox = outbox;
    }

    @Override
    public CompletionStage<Void> schedule(String topic, String name, Reminder reminder) {
        return schedule(topic, name, reminder, false);
    }

    /** As {@link #schedule}. If {@code afterCommit}, the stage completes only after the commit. */
    public CompletionStage<Void> schedule(String topic, String name, Reminder reminder, boolean afterCommit) {
        ThreadTransaction transaction = Transactions.open();
        if (transaction == null) {
            return node.schedule(topic, name, reminder);
        }
        node.check(reminder);
        CompletionStage<Void> stage =
                this.<@Nullable Void>add(transaction, new Change(topic, name, reminder), afterCommit, found -> null);
        return reminder.isOnTwoNodes() && !afterCommit ? node.checkCopy() : stage;
    }

    @Override
    public CompletionStage<Cancelled> cancel(String topic, String name) {
        return cancel(topic, name, false);
    }

    /** As {@link #cancel}. If {@code afterCommit}, the stage completes only after the commit. */
    public CompletionStage<Cancelled> cancel(String topic, String name, boolean afterCommit) {
        ThreadTransaction transaction = Transactions.open();
        return transaction == null
                ? node.cancel(topic, name)
                : add(transaction, new Change(topic, name, null), afterCommit, found -> found);
    }

    private <T extends @Nullable Object> CompletionStage<T> add(
            ThreadTransaction transaction, Change change, boolean afterCommit, Function<Cancelled, T> value) {
        ReminderNames.check(change.topic(), change.name());
        ReminderTransaction changes = joined(transaction);
        if (changes == null) {
            changes = outbox == null ? null : outbox.begin(change, transactions);
            changes = changes == null ? new HoldingTransaction(prepared, transactions) : changes;
            changes.join(transaction);
            transaction.resources().put(node, changes);
        }
        ReminderTransaction.Call<T> call = changes.add(change, !afterCommit, value);
        return afterCommit ? call.result : CompletableFuture.completedFuture(call.answer());
    }

    /** Nodes in one JVM may share a transaction. */
    private @Nullable ReminderTransaction joined(@Nullable ThreadTransaction transaction) {
        return transaction == null
                ? null
                : (ReminderTransaction) transaction.resources().get(node);
    }

    /** A reminder that the transaction has scheduled is fired after the commit. */
    @Override
    public CompletionStage<Boolean> fireNow(String topic, String name) {
        ReminderTransaction changes = joined(Transactions.open());
        if (changes == null || !changes.shows(topic, name)) {
            return node.fireNow(topic, name);
        }
        boolean exists = changes.find(topic, name).isPresent();
        if (exists) {
            var unused =
                    transactions.afterCommit("fire a reminder of the topic " + topic, () -> node.fireNow(topic, name));
        }
        return CompletableFuture.completedFuture(exists);
    }

    @Override
    public Optional<ReminderStatus> find(String topic, String name) {
        ReminderTransaction changes = joined(Transactions.open());
        return changes != null && changes.shows(topic, name) ? changes.find(topic, name) : node.find(topic, name);
    }

    @Override
    public List<ReminderStatus> list(String topic) {
        ReminderTransaction changes = joined(Transactions.open());
        List<ReminderStatus> committed = node.list(topic);
        if (changes == null) {
            return committed;
        }
        return Stream.concat(
                        committed.stream().filter(reminder -> !changes.shows(topic, reminder.name())),
                        changes.list(topic))
                .sorted(Comparator.comparing(ReminderStatus::name))
                .toList();
    }

    @Override
    public CompletionStage<Void> interrupt(String topic, String name) {
        return node.interrupt(topic, name);
    }

    @Override
    public TopicStatus status(String topic) {
        return node.status(topic);
    }

    @Override
    public Set<String> topics() {
        return node.topics();
    }

    @Override
    public List<NodeId> nodes(String topic) {
        return node.nodes(topic);
    }

    @Override
    public Subscription handle(String topic, Job handler) {
        return node.handle(topic, handler);
    }

    @Override
    public Subscription handle(String topic, Duration timeout, Job handler) {
        return node.handle(topic, timeout, handler);
    }

    @Override
    public Subscription handle(String topic, HandlerOptions options, Job handler) {
        return node.handle(topic, options, handler);
    }

    @Override
    public void recurrences(String kind, Function<String, Recurrence> reader) {
        node.recurrences(kind, reader);
    }
}
