package io.barrel.p2p.sample;

import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.springframework.stereotype.Component;

/** Reminders that any node may set. Each fires on one node, even after all were killed, and is posted on the board. */
@Component
class ReminderBoard {

    static final int LONGEST = 200;
    static final int MOST = 50;

    private static final String TOPIC = "board";

    private final P2pReminders reminders;
    private final MessageBoard messages;
    private final EventFeed feed;

    ReminderBoard(P2pReminders reminders, MessageBoard messages, EventFeed feed) {
        this.reminders = reminders;
        this.messages = messages;
        this.feed = feed;
    }

    /**
     * Sets a reminder.
     *
     * @return completes when it is on the disk of this node, or fails as {@link P2pReminders#schedule} does
     * @throws IllegalArgumentException if the text is blank or longer than {@value #LONGEST} characters
     */
    CompletionStage<Void> remind(String text, Reminder when) {
        if (text.isBlank() || text.length() > LONGEST) {
            throw new IllegalArgumentException("a reminder has 1 to " + LONGEST + " characters and is not blank");
        }
        return reminders
                .schedule(TOPIC, UUID.randomUUID().toString(), when, text)
                .thenRun(feed::touch);
    }

    /** Called on one of the nodes. If it throws, or the node dies, the reminder comes again. */
    @ReminderListener(TOPIC)
    void on(String text) {
        messages.post("Reminder: " + text).toCompletableFuture().join();
    }

    /** Fails as {@link P2pReminders#cancel} does. */
    CompletionStage<Cancelled> cancel(String id) {
        return reminders.cancel(TOPIC, id).whenComplete((cancelled, failure) -> feed.touch());
    }

    /** Those that are to come, the next one first; {@value #MOST} at most. */
    List<Waiting> waiting() {
        return reminders.list(TOPIC).stream()
                .flatMap(reminder -> waiting(reminder).stream())
                .sorted(Comparator.comparing(Waiting::at))
                .limit(MOST)
                .toList();
    }

    private Optional<Waiting> waiting(ReminderStatus reminder) {
        return reminder.next().map(at -> new Waiting(reminder.name(), at, reminders.payload(reminder, String.class)));
    }

    /**
     * A reminder that is to come.
     *
     * @param id by which it can be cancelled
     * @param at when it comes
     * @param text its text, which anybody may have written: show it as text, never as HTML
     */
    record Waiting(String id, Instant at, String text) {}
}
