package io.barrel.p2p.spring.boot.schedule;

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
import io.barrel.p2p.spring.boot.internal.outbox.TransactionalReminders;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadException;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Schedules reminders whose payloads are objects; {@link ReminderListener} methods receive them. The objects are
 * serialized like the payloads of {@link io.barrel.p2p.spring.boot.messaging.P2pTemplate}: text and bytes unchanged,
 * others as JSON with the application's {@code JsonMapper}. Thread-safe.
 *
 * <p>In a transaction of the calling thread, a change takes effect only if that commits, and not if it is rolled back
 * to an earlier savepoint. The changes keep their order, and the delay of {@link Reminder#in} counts from the commit.
 * After the transaction has ended, as in a {@code @TransactionalEventListener}, a change takes effect at once. So it
 * does in a reactive transaction, which is not bound to a thread.
 *
 * <p>With {@code barrel.p2p.jdbc.enabled}, each change is a row of the outbox in the transaction, so a crash loses
 * none. Otherwise the commit waits until the changes are stored, for up to 20 s. If the process dies during that
 * commit, a new reminder fires whether or not the transaction has committed, and a replacement or cancellation is lost.
 *
 * <p>In a transaction, a change that cannot be accepted throws, and so may the commit:
 * {@link io.barrel.p2p.schedule.RemindersFullException} if the cluster has no capacity, {@link IllegalStateException}
 * if the node is not running, and Spring's {@code DataAccessException} or a {@link io.barrel.p2p.store.StoreException}
 * if it cannot be written. A failure after the commit is logged, and reported as the problem {@code calls_failing}.
 */
public final class P2pReminders {

    private final Transactions transactions = new Transactions(LoggerFactory.getLogger(P2pReminders.class));

    private final Reminders reminders;
    private final TypedPayloads payloads;
    private final Function<String, Optional<ConvertedPayload>> listeners;
    private final @Nullable PayloadCheck check;

    P2pReminders(
            Reminders reminders,
            PayloadWriter writer,
            PayloadConverter converter,
            Function<String, Optional<ConvertedPayload>> listeners) {
        this.reminders = reminders;
        this.payloads = new TypedPayloads(writer, converter, "the reminder");
        this.listeners = listeners;
        this.check = writer instanceof JacksonPayloadConverter json ? json.check() : null;
    }

    /**
     * As {@link Reminders#schedule}. In a transaction, the stage completes at once, and the transaction sees the
     * reminder in {@link #find}, {@link #list} and {@link #fireNow}.
     *
     * @param payload what the listener receives; at most {@value Reminder#MAX_PAYLOAD} bytes when serialized
     * @throws IllegalArgumentException if it cannot be serialized, is too large, is of a class that loses a field in
     *     JSON, or cannot be read by the listener that this application has for the topic
     */
    public CompletionStage<Void> schedule(String topic, String name, Reminder reminder, Object payload) {
        return reminders.schedule(topic, name, withPayload(topic, reminder, payload));
    }

    /**
     * As {@link #schedule}, with a stage that completes only after the commit. Do not wait for it in the transaction.
     *
     * @return as {@link Reminders#schedule}, but with a row in the outbox it does not wait for the disk; fails with
     *     {@link java.util.concurrent.CancellationException} on a rollback. If it is cancelled before the commit,
     *     nothing is scheduled
     * @throws IllegalArgumentException if {@link #schedule} would
     */
    public CompletionStage<Void> scheduleAfterCommit(String topic, String name, Reminder reminder, Object payload) {
        ReminderNames.check(topic, name);
        Reminder complete = withPayload(topic, reminder, payload);
        return reminders instanceof TransactionalReminders own
                ? own.schedule(topic, name, complete, true)
                : transactions.afterCommit(
                        what("schedule", topic, name), () -> reminders.schedule(topic, name, complete));
    }

    private Reminder withPayload(String topic, Reminder reminder, @Nullable Object payload) {
        ByteBuffer bytes = payloads.of(payload);
        Reminder complete = reminder.payload(RawPayload.bytes(bytes.duplicate()));
        ConvertedPayload listener = listeners.apply(topic).orElse(null);
        String refusal = "The reminder of the topic " + topic + " is refused, because ";
        if (check != null && payload != null) {
            check.refusalOfStored(payload).ifPresent(loss -> {
                throw new IllegalArgumentException(refusal + loss);
            });
        }
        try {
            if (listener != null) {
                Object copy = listener.of(bytes.asReadOnlyBuffer());
                if (check != null) {
                    check.reportIfSliced(payload, copy);
                }
            }
        } catch (PayloadException e) {
            throw new IllegalArgumentException(refusal + "its listener cannot read it: " + e.getMessage(), e);
        }
        return complete;
    }

    /**
     * As {@link Reminders#cancel}. In a transaction, the stage completes at once with what this node knows, and the
     * reminder may still fire until the commit.
     */
    public CompletionStage<Cancelled> cancel(String topic, String name) {
        return reminders.cancel(topic, name);
    }

    /**
     * As {@link #cancel}, with a stage that completes only after the commit: see {@link #scheduleAfterCommit}.
     *
     * @throws IllegalArgumentException if the topic or the name is not valid
     */
    public CompletionStage<Cancelled> cancelAfterCommit(String topic, String name) {
        ReminderNames.check(topic, name);
        return reminders instanceof TransactionalReminders own
                ? own.cancel(topic, name, true)
                : transactions.afterCommit(what("cancel", topic, name), () -> reminders.cancel(topic, name));
    }

    private static String what(String verb, String topic, String name) {
        return verb + " the reminder " + name + " of the topic " + topic;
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
