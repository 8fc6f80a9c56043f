package io.barrel.p2p.schedule;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Durable timers with a payload, each fired on one of the nodes that handle its topic. Reminders survive a restart of
 * all nodes. Thread-safe.
 *
 * <p>Each has a topic, which selects its handler, and a name that is unique in its topic. Delivery is at-least-once,
 * unless its options allow it to be skipped. Normally a reminder fires once, on one node. If that node dies, or the
 * handler fails, it fires again, with the same {@link Occurrence#id}. Without a database, it can fire on each side of a
 * network partition.
 */
public interface Reminders {

    /** The maximum length of a topic, in bytes of UTF-8. */
    int MAX_TOPIC = 100;

    /** The maximum length of the name of a reminder, in bytes of UTF-8. */
    int MAX_NAME = 250;

    /** The largest number of reminders in a cluster that are scheduled or have failed. */
    int MAX_REMINDERS = 100_000;

    /**
     * The number of topics from which a node refuses reminders in further topics. It counts those with a pending or
     * failed reminder, or with a handler on that node; a further handler is accepted. What differs from reminder to
     * reminder belongs in the name.
     */
    int MAX_TOPICS = 1_000;

    /**
     * Schedules a reminder, or replaces the one with that topic and name. The call is idempotent. A running handler
     * continues. A reminder that repeats with the same recurrence as before keeps its progress, including a time that
     * it has missed; cancel it first to start over.
     *
     * @param topic 1 to {@value #MAX_TOPIC} bytes without control characters
     * @param name 1 to {@value #MAX_NAME} bytes without control characters
     * @return completes when it is on the disk of this node, and is being replicated. Fails with
     *     {@link RemindersFullException} if there are too many; with {@link io.barrel.p2p.store.StoreException} if it
     *     cannot be written to disk now, although it stays scheduled; with {@link NotCopiedException} if it was to be
     *     on {@linkplain Reminder#onTwoNodes two nodes} and is on one; with {@link IllegalStateException} if this node
     *     is not running, or could not accept it
     * @throws IllegalArgumentException if the topic, the name or the recurrence is not valid
     */
    CompletionStage<Void> schedule(String topic, String name, Reminder reminder);

    /**
     * Removes a reminder. It no longer fires, whatever the responsible node writes concurrently, and even if this node
     * has not received it yet. A node that does not know the reminder and is not {@linkplain
     * io.barrel.p2p.store.Synchronization synchronized} first waits up to 3 s to become synchronized.
     *
     * @return completes when the removal is on the disk of this node, and is being replicated; fails as {@link
     *     #schedule}
     */
    CompletionStage<Cancelled> cancel(String topic, String name);

    /**
     * Fires a reminder immediately. One that was given up fires again; a repeating one keeps its next time.
     *
     * @return completes with false if no such reminder is scheduled, or its handler is running; fails as
     *     {@link #schedule}, and with {@link IllegalStateException} if this node does not know it and is not
     *     synchronized within 3 s
     */
    CompletionStage<Boolean> fireNow(String topic, String name);

    /**
     * Interrupts the handler of a reminder, on whichever node it is running. The attempt counts as failed.
     *
     * @return completes and fails as {@link Schedules#interrupt}
     */
    CompletionStage<Void> interrupt(String topic, String name);

    /**
     * A reminder, as this node knows it; empty if there is none, and while this node is stopped. A thread sees its own
     * {@link #schedule} and {@link #cancel} at once.
     *
     * <p>A reminder that has fired for the last time is still found for ten minutes, without its payload, and a
     * {@linkplain ReminderStatus#isFailed failed} one until it is cancelled. To learn whether a reminder will fire
     * again, check {@code find(topic, name).flatMap(ReminderStatus::next).isPresent()}.
     */
    Optional<ReminderStatus> find(String topic, String name);

    /**
     * The reminders of a topic, ordered by name. As with {@link #find}, they include failed ones, and those that have
     * fired for the last time in the past ten minutes. Neither has a {@link ReminderStatus#next}.
     */
    List<ReminderStatus> list(String topic);

    /**
     * How many reminders a topic has, which nodes handle them, and the last runs; also for a topic without reminders.
     */
    TopicStatus status(String topic);

    /** The topics that have reminders, and those that this node handles, in order. */
    Set<String> topics();

    /** The nodes that handle a topic, ordered by name. If there is none, its reminders wait. */
    List<NodeId> nodes(String topic);

    /**
     * Handles the reminders of a topic on this node, from now on or when it starts. All nodes that handle a topic share
     * its reminders. Several may fire concurrently. Has no effect unless {@link ScheduleConfig#isEnabled}.
     *
     * @param handler called with each reminder, which has its {@linkplain Occurrence#payload payload}; if it throws,
     *     the reminder is retried with backoff
     * @return a subscription that stops the handling when closed; running handlers continue
     * @throws IllegalArgumentException if the topic is not valid, or this node handles it already
     */
    Subscription handle(String topic, Job handler);

    /**
     * As {@link #handle(String, Job)}, with a {@linkplain Reminder#timeout timeout} for reminders without their own.
     *
     * @param timeout 1 s to 3,650 days
     * @throws IllegalArgumentException also if the timeout is out of bounds
     */
    Subscription handle(String topic, Duration timeout, Job handler);

    /** As {@link #handle(String, Job)}, with a timeout, a concurrency limit or a backoff. */
    Subscription handle(String topic, HandlerOptions options, Job handler);

    /**
     * Lets this node read recurrences of another kind than {@link Recurrence#every}, for reminders that repeat.
     *
     * @param kind what their {@linkplain Recurrence#text text} begins with, before a colon
     * @param reader makes a recurrence from its whole text; throws {@link IllegalArgumentException} if it cannot
     */
    void recurrences(String kind, Function<String, Recurrence> reader);
}
