package io.barrel.p2p.schedule;

import io.barrel.p2p.event.NodeEvent;

/**
 * No node handles a topic that has scheduled reminders, so they wait. Every node publishes this event within two
 * minutes. Events may be dropped; {@link Reminders#status} shows the same.
 *
 * @param topic the topic
 */
public record RemindersUnattended(String topic) implements NodeEvent {

    @Override
    public String word() {
        return "reminders_unattended";
    }

    @Override
    public String text() {
        return "no node handles the reminders of the topic " + topic;
    }
}
