package io.barrel.p2p.schedule;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;

/**
 * A reminder was given up because every attempt failed. It is kept until it is fired again or cancelled. Every node
 * publishes this event. Events may be dropped; {@link Reminders#find} shows the same.
 *
 * @param topic the topic of the reminder
 * @param name its name
 * @param scheduledFor the time for which it was scheduled
 * @param node where it was tried last
 * @param attempts how often it was tried
 * @param error the error of the last attempt
 */
public record ReminderFailed(String topic, String name, Instant scheduledFor, NodeId node, int attempts, String error)
        implements NodeEvent {

    @Override
    public String word() {
        return "reminder_failed";
    }

    @Override
    public NodeId subject() {
        return node;
    }

    @Override
    public String cause() {
        return error;
    }

    @Override
    public String text() {
        return "the reminder " + name + " of the topic " + topic + " was given up after " + attempts
                + (attempts == 1 ? " attempt" : " attempts");
    }
}
