package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.internal.protocol.replica.DeadlineQueue;
import io.barrel.p2p.internal.protocol.replica.ReviewQueue;
import io.barrel.p2p.internal.state.task.TaskRunner;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which topics are reviewed when: those that an input has changed, and those whose time has come. They take
 * turns at a batch of reviews, after which the loop does other work. On the loop.
 */
final class TopicAgenda {

    private final NavigableSet<String> changed = new TreeSet<>();
    private final DeadlineQueue<String> byMonotonicClock = new DeadlineQueue<>(Comparator.naturalOrder());
    private final DeadlineQueue<String> byWallClock = new DeadlineQueue<>(Comparator.naturalOrder());

    /** The last topic that was reviewed, as long as others are still to be. */
    private String last = "";

    private int budget = ReviewQueue.BATCH;
    private long batchAt;

    /** An input begins. Those of one millisecond share a batch, and a batch that is used up ends with a wake-up. */
    void onInput(boolean isWakeUp, long now) {
        if (isWakeUp || (budget > 0 && now != batchAt)) {
            budget = ReviewQueue.BATCH;
            batchAt = now;
        }
    }

    /** Lets the current input review all that has changed. */
    void liftLimit() {
        budget = Integer.MAX_VALUE;
    }

    /** How many more reminders may be reviewed now. */
    int budget() {
        return budget;
    }

    void onChanged(String topic) {
        changed.add(topic);
    }

    /** Counts the topics whose time has come as changed. */
    void advance(long now, long wallMillis) {
        byMonotonicClock.pollDue(now, changed::add);
        byWallClock.pollDue(wallMillis, changed::add);
    }

    /** The next topic to review now; null if there is none. */
    @Nullable
    String next() {
        if (changed.isEmpty()) {
            last = "";
            return null;
        }
        if (budget <= 0) {
            return null;
        }
        String after = changed.higher(last);
        last = after == null ? changed.first() : after;
        return last;
    }

    /** So many reminders of a topic were reviewed. Notes when it is next. */
    void onReviewed(ReminderTopic topic, int reminders) {
        budget -= reminders;
        remove(topic.name());
        if (topic.hasChanges()) {
            changed.add(topic.name());
        }
        if (topic.nextDeadline() != Long.MAX_VALUE) {
            byMonotonicClock.add(topic.name(), topic.nextDeadline());
        }
        if (topic.nextDueWall() != Long.MAX_VALUE) {
            byWallClock.add(topic.name(), topic.nextDueWall());
        }
    }

    void remove(String topic) {
        changed.remove(topic);
        byMonotonicClock.remove(topic);
        byWallClock.remove(topic);
    }

    /** When the next review is due, by the monotonic clock; {@link Long#MAX_VALUE} if nothing waits. */
    long nextReviewAt(long now, long wallMillis) {
        if (budget <= 0) {
            return now + ReviewQueue.YIELD_MILLIS;
        }
        long next = changed.isEmpty() ? byMonotonicClock.nextDeadline() : now;
        long first = byWallClock.nextDeadline();
        return first == Long.MAX_VALUE
                ? next
                : Math.min(next, now + Math.min(TaskRunner.MAX_REVIEW_MILLIS, Math.max(0, first - wallMillis)));
    }
}
