package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.TopicStatus;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging.Page;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The topics of reminders that a node knows.
 *
 * @param topics a page of them, by name
 * @param total how many there are
 * @param matching how many of them match the search
 */
record RemindersDescriptor(List<Topic> topics, int total, int matching) implements OperationResponseBody {

    private static final int LIMIT = 1000;

    static RemindersDescriptor of(Reminders reminders, Paging paging) {
        Set<String> topics = reminders.topics();
        Page<Topic> page = paging.search(topics.stream(), topic -> topic, topic -> Topic.of(reminders.status(topic)));
        return new RemindersDescriptor(page.rows(), topics.size(), page.matching());
    }

    static boolean isRetrying(ReminderStatus reminder) {
        return !reminder.isFailed()
                && reminder.attempts() > (reminder.runningOn().isPresent() ? 1 : 0);
    }

    private static List<String> names(List<NodeId> nodes) {
        return nodes.stream().limit(LIMIT).map(NodeId::value).toList();
    }

    /**
     * A topic.
     *
     * @param nodes the first {@value #LIMIT} nodes that handle it; if there is none, its reminders wait
     * @param waiting how many reminders are pending, without those that are overdue
     * @param overdue how many were due more than a minute ago
     * @param failed how many were abandoned
     * @param overrunning how many have a running handler that takes too long
     * @param next when the next one fires, in the past if one is overdue; null if there is none
     */
    public record Topic(
            String topic,
            List<String> nodes,
            long waiting,
            long overdue,
            long failed,
            long overrunning,
            @Nullable Instant next) {

        private static Topic of(TopicStatus topic) {
            return new Topic(
                    topic.topic(),
                    names(topic.nodes()),
                    topic.waiting(),
                    topic.overdue(),
                    topic.failed(),
                    topic.overrunning(),
                    topic.next().orElse(null));
        }
    }

    /**
     * The reminders of a topic, without their payloads.
     *
     * @param reminders a page of them: those that were abandoned, then the others in firing order
     * @param total how many there are
     * @param matching how many of them match the search and the filter
     * @param lastRuns the last times that a handler ended, the latest first
     * @param namesShown false if the caller may not see the reminders and their runs
     */
    public record Content(
            String topic,
            List<String> nodes,
            List<Entry> reminders,
            int total,
            int matching,
            List<SchedulesDescriptor.Run> lastRuns,
            boolean namesShown)
            implements OperationResponseBody {

        private static final Comparator<ReminderStatus> URGENT_FIRST = Comparator.comparing(
                        ReminderStatus::isFailed, Comparator.reverseOrder())
                .thenComparing(reminder -> reminder.next().orElse(Instant.MAX))
                .thenComparing(ReminderStatus::name);

        static Content of(
                TopicStatus status, Stream<ReminderStatus> reminders, Predicate<ReminderStatus> filter, Paging paging) {

            int[] total = {0};
            Page<Entry> page = paging.select(
                    reminders.filter(reminder -> {
                        total[0]++;
                        return filter.test(reminder) && paging.matches(reminder.name());
                    }),
                    URGENT_FIRST,
                    Entry::of);
            return new Content(
                    status.topic(),
                    names(status.nodes()),
                    page.rows(),
                    total[0],
                    page.matching(),
                    status.lastRuns().stream()
                            .map(SchedulesDescriptor.Run::ofReminder)
                            .toList(),
                    true);
        }

        /** Without the runs too, because their errors may quote a name. */
        Content counts() {
            return new Content(topic, nodes, List.of(), total, matching, List.of(), false);
        }
    }

    /**
     * A reminder.
     *
     * @param recurrence how it repeats; null if it fires once
     * @param next when it fires next; null if it does not fire again
     * @param runningAt the node whose handler is running; null if none is
     * @param attempts how many attempts the current occurrence has had, or the one that was abandoned
     * @param overdue whether it was due more than a minute ago
     * @param failed whether it was abandoned
     * @param overrunning whether its handler takes too long
     * @param lastRun the last time that it fired; null if none is known
     * @param retrying whether a further attempt waits or runs
     */
    public record Entry(
            String reminder,
            @Nullable String recurrence,
            @Nullable Instant next,
            @Nullable String runningAt,
            int attempts,
            boolean overdue,
            boolean failed,
            boolean overrunning,
            SchedulesDescriptor.@Nullable Run lastRun,
            boolean retrying) {

        private static Entry of(ReminderStatus reminder) {
            return new Entry(
                    reminder.name(),
                    reminder.recurrence().orElse(null),
                    reminder.next().orElse(null),
                    reminder.runningOn().map(NodeId::value).orElse(null),
                    reminder.attempts(),
                    reminder.isOverdue(),
                    reminder.isFailed(),
                    reminder.isOverrunning(),
                    reminder.lastRun().map(SchedulesDescriptor.Run::of).orElse(null),
                    isRetrying(reminder));
        }
    }

    /**
     * The result of an operator's action.
     *
     * @param change {@code cancelled}, {@code hurried} or {@code interrupted}
     */
    public record Change(String topic, String reminder, String change) implements OperationResponseBody {}

    /**
     * The result of an operator's action on the failed reminders of a topic.
     *
     * @param change {@code cancelled} or {@code hurried}
     * @param count how many it has changed
     */
    public record Changes(String topic, String change, int count) implements OperationResponseBody {}
}
