package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.internal.protocol.replica.DeadlineQueue;
import io.barrel.p2p.internal.state.task.RunQuotas;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The topics whose reminders wait for a thread. Free threads go to the topics with the fewest, in turn. Of the topics
 * that have no thread, either all can get one or none, so only the first few of them are asked. On the loop.
 */
final class WaitingTopics {

    private final RunQuotas quotas;

    /** The waiting topics whose runs have a limit besides the threads, and those without one. */
    private final NavigableMap<String, ReminderTopic> limited = new TreeMap<>();

    private final NavigableMap<String, ReminderTopic> unlimited = new TreeMap<>();

    /** The limited ones, by the time since which they wait. */
    private final DeadlineQueue<String> longestFirst = new DeadlineQueue<>(Comparator.naturalOrder());

    private String lastServed = "";

    WaitingTopics(RunQuotas quotas) {
        this.quotas = quotas;
    }

    /** Adds or removes a topic, according to its state now. */
    void update(ReminderTopic topic) {
        String name = topic.name();
        limited.remove(name);
        unlimited.remove(name);
        longestFirst.remove(name);
        if (!topic.taskRunner().hasWaiting()) {
            return;
        }
        if (quotas.isLimited(name)) {
            limited.put(name, topic);
            longestFirst.add(name, topic.taskRunner().limitedSince());
        } else {
            unlimited.put(name, topic);
        }
    }

    /** It is the turn of the topics after this one. */
    void onServed(ReminderTopic topic) {
        lastServed = topic.name();
    }

    /** The topics to which the free threads are offered, in that order. */
    List<ReminderTopic> resumable() {
        if ((limited.isEmpty() && unlimited.isEmpty()) || quotas.freeThreads() <= 0) {
            return List.of();
        }
        List<ReminderTopic> resumable = new ArrayList<>();
        for (String name : quotas.threadHolders()) {
            ReminderTopic topic = limited.getOrDefault(name, unlimited.get(name));
            if (topic != null && topic.taskRunner().canResume()) {
                resumable.add(topic);
            }
        }
        resumable.addAll(nextWithoutThread(unlimited, quotas.freeThreads()));
        resumable.addAll(nextWithoutThread(limited, quotas.freeBelowLimit()));
        resumable.sort(Comparator.comparingInt(
                        (ReminderTopic topic) -> topic.taskRunner().runningCount())
                .thenComparing(topic -> topic.name().compareTo(lastServed) <= 0)
                .thenComparing(ReminderTopic::name));
        return Collections.unmodifiableList(resumable);
    }

    private List<ReminderTopic> nextWithoutThread(NavigableMap<String, ReminderTopic> queue, int max) {
        List<ReminderTopic> next = new ArrayList<>();
        for (Collection<ReminderTopic> part : List.of(
                queue.tailMap(lastServed, false).values(),
                queue.headMap(lastServed, true).values())) {
            for (ReminderTopic topic : part) {
                if (next.size() >= max) {
                    return next;
                }
                if (!quotas.threadHolders().contains(topic.name())
                        && topic.taskRunner().canResume()) {
                    next.add(topic);
                }
            }
        }
        return next;
    }

    /** The earliest {@link io.barrel.p2p.internal.state.task.TaskRunner#heldUpSince} of all topics. */
    long heldUpSince() {
        if (limited.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long since =
                heldUpSince(longestFirst.first(name -> !quotas.threadHolders().contains(name)));
        for (String name : quotas.threadHolders()) {
            since = Math.min(since, heldUpSince(name));
        }
        return since;
    }

    private long heldUpSince(@Nullable String name) {
        ReminderTopic topic = name == null ? null : limited.get(name);
        return topic == null ? Long.MAX_VALUE : topic.taskRunner().heldUpSince();
    }
}
