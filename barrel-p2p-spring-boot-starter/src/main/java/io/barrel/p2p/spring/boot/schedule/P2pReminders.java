package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.internal.state.reminder.ReminderNames;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.internal.method.ConvertedPayload;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.internal.method.PayloadCheck;
import io.barrel.p2p.spring.boot.internal.method.RawPayload;
import io.barrel.p2p.spring.boot.internal.method.TypedPayloads;
import io.barrel.p2p.spring.boot.internal.outbox.ReminderOutbox;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadException;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules reminders whose payloads are objects; {@link ReminderListener} methods receive them. The objects are
 * serialized like the payloads of {@link io.barrel.p2p.spring.boot.messaging.P2pTemplate}: text and bytes unchanged,
 * others as JSON with the application's {@code JsonMapper}. Thread-safe.
 */
public final class P2pReminders {

    private static final Logger logger = LoggerFactory.getLogger(P2pReminders.class);
    private final Transactions transactions = new Transactions(LoggerFactory.getLogger(P2pReminders.class));

    private final Reminders reminders;
    private final TypedPayloads payloads;
    private final Optional<ReminderOutbox> outbox;
    private final Function<String, Optional<ConvertedPayload>> listeners;
    private final @Nullable PayloadCheck check;

    /** The methods whose call in a transaction was logged. */
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    P2pReminders(
            Reminders reminders,
            PayloadWriter writer,
            PayloadConverter converter,
            @Nullable ReminderOutbox outbox,
            Function<String, Optional<ConvertedPayload>> listeners) {
        this.reminders = reminders;
        this.payloads = new TypedPayloads(writer, converter, "the reminder");
        this.outbox = Optional.ofNullable(outbox);
        this.listeners = listeners;
        this.check = writer instanceof JacksonPayloadConverter json ? json.check() : null;
    }

    /**
     * As {@link Reminders#schedule}. It takes effect at once and stays after a rollback, so the first call in a
     * transaction logs a warning: see {@link #scheduleAfterCommit}.
     *
     * @param payload what the listener receives; at most {@value Reminder#MAX_PAYLOAD} bytes when serialized
     * @throws IllegalArgumentException if it cannot be serialized, is too large, has state but is written as
     *     <code>{}</code>, or cannot be read by the listener that this application has for the topic. A payload that
     *     loses only some fields is scheduled, and reported as the problem {@code payload_not_serializable}
     */
    public CompletionStage<Void> schedule(String topic, String name, Reminder reminder, Object payload) {
        CompletionStage<Void> result = reminders.schedule(topic, name, withPayload(topic, reminder, payload));
        warnInTransaction("schedule", topic);
        return result;
    }

    /**
     * As {@link #schedule}, after the commit of the calling thread's transaction, so that the listener can read what it
     * wrote; at once if there is no transaction. Reactive transactions are not bound to a thread and are not detected.
     * The payload is serialized before this method returns; the delay of {@link Reminder#in} counts from the commit.
     * The calls of one transaction take effect in their order.
     *
     * <p>With {@code barrel.p2p.jdbc.enabled}, this writes a row to the outbox in the transaction, so a committed
     * reminder fires even if the process dies in the next instant. Without it, that reminder is lost. It is also lost,
     * with a warning, in a transaction that is read-only or not one of the application's {@code DataSource}.
     *
     * @return as {@link #schedule}, but with a row in the outbox it does not wait for the disk; fails with
     *     {@link java.util.concurrent.CancellationException} if the transaction is rolled back, also to an earlier
     *     savepoint, and nothing is scheduled. A failure after the commit is logged, too. If it is cancelled before the
     *     commit, nothing is scheduled. Do not wait for it within the transaction
     * @throws IllegalArgumentException if the topic, the name or the recurrence is not valid, or {@link #schedule}
     *     would refuse the payload
     * @throws io.barrel.p2p.schedule.RemindersFullException with the outbox, if the cluster has no capacity for it
     * @throws IllegalStateException with the outbox, if the node is not running. A row that cannot be written throws
     *     Spring's {@code DataAccessException}. The commit may fail for the same two reasons
     */
    public CompletionStage<Void> scheduleAfterCommit(String topic, String name, Reminder reminder, Object payload) {
        ReminderNames.check(topic, name);
        Reminder complete = withPayload(topic, reminder, payload);
        if (reminders instanceof RemindersClient client) {
            client.check(complete);
        }
        return outbox.flatMap(table -> table.schedule(topic, name, complete))
                .orElseGet(() -> transactions.afterCommit(
                        what("schedule", topic, name), () -> reminders.schedule(topic, name, complete)));
    }

    private Reminder withPayload(String topic, Reminder reminder, @Nullable Object payload) {
        ByteBuffer bytes = payloads.unchecked(payload);
        Reminder complete = reminder.payload(RawPayload.bytes(bytes.duplicate()));
        ConvertedPayload listener = listeners.apply(topic).orElse(null);
        String refusal = "The reminder of the topic " + topic + " is refused, because ";
        try {
            if (check != null && payload != null) {
                check.refusalOfReminder(payload, bytes, listener).ifPresent(loss -> {
                    throw new IllegalArgumentException(refusal + loss);
                });
            } else if (listener != null) {
                listener.of(bytes.asReadOnlyBuffer());
            }
        } catch (PayloadException e) {
            throw new IllegalArgumentException(refusal + "its listener cannot read it: " + e.getMessage(), e);
        }
        return complete;
    }

    /**
     * As {@link Reminders#cancel}. It takes effect at once and stays after a rollback, so the first call in a
     * transaction logs a warning: see {@link #cancelAfterCommit}.
     */
    public CompletionStage<Cancelled> cancel(String topic, String name) {
        CompletionStage<Cancelled> result = reminders.cancel(topic, name);
        warnInTransaction("cancel", topic);
        return result;
    }

    /**
     * As {@link #cancel}, after the commit of the calling thread's transaction: see {@link #scheduleAfterCommit}. Until
     * then the reminder may still fire.
     *
     * @throws IllegalArgumentException if the topic or the name is not valid
     * @throws IllegalStateException with the outbox, if the node is not running
     */
    public CompletionStage<Cancelled> cancelAfterCommit(String topic, String name) {
        ReminderNames.check(topic, name);
        return outbox.flatMap(table -> table.cancel(topic, name))
                .orElseGet(() ->
                        transactions.afterCommit(what("cancel", topic, name), () -> reminders.cancel(topic, name)));
    }

    private static String what(String verb, String topic, String name) {
        return verb + " the reminder " + name + " of the topic " + topic;
    }

    private void warnInTransaction(String method, String topic) {
        if (Transactions.isActive() && warned.add(method)) {
            logger.atWarn()
                    .addKeyValue("topic", topic)
                    .log(
                            "P2pReminders.{} was called in a transaction, for the topic {}: it takes effect before the commit and"
                                    + " stays after a rollback. Use {}AfterCommit. This is logged once",
                            method,
                            topic,
                            method);
        }
    }

    /** As {@link Reminders#fireNow}. */
    public CompletionStage<Boolean> fireNow(String topic, String name) {
        return reminders.fireNow(topic, name);
    }

    /**
     * As {@link Reminders#find}. A reminder that has fired for the last time is still found for ten minutes, but has no
     * {@link ReminderStatus#next}.
     */
    public Optional<ReminderStatus> find(String topic, String name) {
        return reminders.find(topic, name);
    }

    /**
     * As {@link Reminders#list}. A reminder that has fired for the last time is still listed for ten minutes, but has
     * no {@link ReminderStatus#next}.
     */
    public List<ReminderStatus> list(String topic) {
        return reminders.list(topic);
    }

    /**
     * Deserializes the payload of a reminder.
     *
     * @throws IllegalArgumentException if the payload is not of that type
     */
    public <T> T payload(ReminderStatus reminder, Class<T> type) {
        try {
            Object payload = payloads.read(reminder.payload(), type);
            if (payload != null) {
                return type.cast(payload);
            }
        } catch (PayloadException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        throw new IllegalArgumentException("the payload of the reminder is null");
    }
}
