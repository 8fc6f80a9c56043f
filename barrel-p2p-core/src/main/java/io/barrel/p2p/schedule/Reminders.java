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
 * What is to happen later, on one of the nodes that can do it. Reminders outlive all nodes. Any thread.
 *
 * <p>Each has a topic, which says who handles it, and a name that is unique in its topic. Normally it comes once, on one
 * node. If that node dies, or the handler fails, it comes again, with the same {@link Occurrence#id}. In a split network
 * it comes on each side that has a handler.
 */
public interface Reminders {

    /** The maximum length of a topic, in bytes of UTF-8. */
    int MAX_TOPIC = 100;

    /** The maximum length of the name of a reminder, in bytes of UTF-8. */
    int MAX_NAME = 250;

    /** The largest number of reminders in a cluster that are to come or have failed. */
    int MAX_REMINDERS = 100_000;

    /** The largest number of topics in a cluster. What differs from reminder to reminder belongs in the name. */
    int MAX_TOPICS = 1_000;

    /**
     * Sets a reminder, or replaces the one with that topic and name. Repeating the call does no harm. A handler that is
     * at work goes on. A reminder that repeats with the same recurrence as before keeps its progress, including a time that
     * it has missed; cancel it first to begin anew.
     *
     * @param topic 1 to {@value #MAX_TOPIC} bytes without control characters
     * @param name 1 to {@value #MAX_NAME} bytes without control characters
     * @return completes when it is on the disk of this node, and on its way to the others. Fails with
     *     {@link RemindersFullException} if there are too many; with {@link io.barrel.p2p.store.StoreException} if it
     *     cannot be written to disk now, but holds all the same; with {@link NotCopiedException} if it was to be on
     *     {@linkplain Reminder#onTwoNodes two nodes} and is on one; with {@link IllegalStateException} if this node does not
     *     run, or could not take it
     * @throws IllegalArgumentException if the topic, the name or the recurrence is not valid
     */
    CompletionStage<Void> schedule(String topic, String name, Reminder reminder);

    /**
     * Removes a reminder. It does not come any more, whatever the node that looks after it writes at the same time,
     * and even if this node has not received it yet. A node that does not know the reminder and is not
     * {@linkplain io.barrel.p2p.store.Synchronization synchronized} waits up to 3 s for that first.
     *
     * @return completes when that is on the disk of this node, and on its way to the others; fails as {@link #schedule}
     */
    CompletionStage<Cancelled> cancel(String topic, String name);

    /**
     * Has a reminder come at once. One that was given up comes again; of one that repeats, the next time stays as it is.
     *
     * @return completes with false if there is none to come, or its handler is at work; fails as {@link #schedule},
     *     and with {@link IllegalStateException} if this node does not know it and is not synchronized within 3 s
     */
    CompletionStage<Boolean> comeNow(String topic, String name);

    /**
     * Interrupts the handler of a reminder, on whichever node it is at work. The attempt counts as failed.
     *
     * @return completes and fails as {@link Schedules#interrupt}
     */
    default CompletionStage<Void> interrupt(String topic, String name) {
        throw new UnsupportedOperationException("interrupt");
    }

    /**
     * A reminder, as this node knows it; empty if there is none, and while this node is stopped. A thread sees its own
     * {@link #schedule} and {@link #cancel} at once.
     */
    Optional<ReminderStatus> find(String topic, String name);

    /** The reminders of a topic, ordered by name. */
    List<ReminderStatus> list(String topic);

    /** How many reminders a topic has, who handles them, and how that went; for a topic without any, too. */
    TopicStatus status(String topic);

    /** The topics that have reminders, and those that this node handles, in order. */
    Set<String> topics();

    /** The nodes that handle a topic, ordered by name. If there is none, its reminders wait. */
    List<NodeId> nodes(String topic);

    /**
     * Handles the reminders of a topic on this node, from now on or when it starts. All nodes that handle a topic share
     * its reminders. Several may come at once.
     *
     * @param handler called with each reminder, which has its {@linkplain Occurrence#payload payload}; if it throws, the
     *     reminder comes again later
     * @return stops it; handlers at work go on
     * @throws IllegalArgumentException if the topic is not valid, or this node handles it already
     */
    Subscription handle(String topic, Job handler);

    /**
     * As {@link #handle(String, Job)}, with a {@linkplain Reminder#timeout timeout} for reminders without their own.
     *
     * @param timeout 1 s to 3,650 days
     * @throws IllegalArgumentException also if the timeout is out of bounds
     */
    default Subscription handle(String topic, Duration timeout, Job handler) {
        throw new UnsupportedOperationException("handle with a timeout");
    }

    /**
     * Lets this node read recurrences of another kind than {@link Recurrence#every}, for reminders that repeat.
     *
     * @param kind what their {@linkplain Recurrence#text text} begins with, before a colon
     * @param reader makes a recurrence from its whole text; throws {@link IllegalArgumentException} if it cannot
     */
    void recurrences(String kind, Function<String, Recurrence> reader);
}
