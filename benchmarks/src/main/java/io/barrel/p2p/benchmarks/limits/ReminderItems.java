package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.CompletionStage;

/** Reminders, which are dealt out to topics that have a listener on each node. */
final class ReminderItems implements Items {

    /** How many reminders each topic of {@link Kind#TOPICS} gets at an event. */
    static final int FOR_EACH_TOPIC = 4;

    private static final int PAYLOAD_BYTES = 64;

    private final Reminders reminders;
    private final int topics;
    private final int stored;
    private final Duration delay;

    private ReminderItems(BarrelP2p node, int topics, int stored, Duration delay) {
        this.reminders = node.reminders();
        this.topics = topics;
        this.stored = stored;
        this.delay = delay;
    }

    /** Many topics, whose reminders fire at once. They are in no inventory, so only their runs count. */
    static Items firing(BarrelP2p node, int topics) {
        return new ReminderItems(node, topics, 0, Duration.ZERO).listen(HandlerOptions.DEFAULT, 0);
    }

    /** Reminders in ten topics that are not due. */
    static Items tomorrow(BarrelP2p node, int size) {
        return new ReminderItems(node, 10, size, Duration.ofDays(1)).listen(HandlerOptions.DEFAULT, 0);
    }

    /** Due reminders of one topic, of which a node runs two at a time, each for half a second. */
    static Items waiting(BarrelP2p node, int size) {
        return new ReminderItems(node, 1, size, Duration.ZERO)
                .listen(HandlerOptions.builder().concurrency(2).build(), 500);
    }

    private Items listen(HandlerOptions options, long runMillis) {
        for (int i = 0; i < topics; i++) {
            reminders.handle(topic(i), options, occurrence -> {
                Thread.sleep(runMillis);
                LimitNode.reportRun(occurrence);
            });
        }
        return this;
    }

    @Override
    public CompletionStage<?> write(int item) {
        return reminders.schedule(
                topic(item), Integer.toString(item), Reminder.in(delay).payload(new byte[PAYLOAD_BYTES]));
    }

    @Override
    public BitSet inventory() {
        return Items.matching(
                stored,
                item -> reminders.find(topic(item), Integer.toString(item)).isPresent());
    }

    private String topic(int item) {
        return "topic-" + item % topics;
    }
}
