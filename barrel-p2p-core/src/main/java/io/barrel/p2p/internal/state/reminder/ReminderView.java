package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.ReminderCondition;
import io.barrel.p2p.internal.state.task.RunHistory;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.schedule.JobRun;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The reminders as seen by other threads. The loop writes its concurrent maps and its volatile flag. */
public final class ReminderView {

    private final Map<String, Map<String, ScheduleEntry>> topics = new ConcurrentHashMap<>();

    private final Map<String, ReminderCounts> counts = new ConcurrentHashMap<>();
    /** The last runs of the handlers of each topic. */
    private final Map<String, List<JobRun>> runs = new ConcurrentHashMap<>();

    private volatile boolean belowLimits = true;

    /** Whether the numbers of topics and reminders allow any further reminder. If not, they may still allow some. */
    public boolean isBelowLimits() {
        return belowLimits;
    }

    void setBelowLimits(boolean below) {
        belowLimits = below;
    }

    /** The topics that have reminders or are handled here, in order. */
    public Set<String> topics() {
        return new TreeSet<>(topics.keySet());
    }

    /** How many reminders of a topic are in each condition at a time of the wall clock. */
    public ReminderCounts.Snapshot counts(String topic, long wallMillis) {
        ReminderCounts ofTopic = counts.get(topic);
        return ofTopic == null ? ReminderCounts.Snapshot.EMPTY : ofTopic.at(wallMillis);
    }

    /** How many reminders of all topics are in a condition at a time of the wall clock. */
    public long count(ReminderCondition condition, long wallMillis) {
        return counts.values().stream()
                .mapToLong(topic -> topic.at(wallMillis).count(condition))
                .sum();
    }

    /** The entries of a topic by name. */
    public Map<String, ScheduleEntry> topic(String topic) {
        return topics.getOrDefault(topic, Map.of());
    }

    /** The last runs of the handlers of a topic that this node has learned of, the latest first. */
    public List<JobRun> runs(String topic) {
        return runs.getOrDefault(topic, List.of());
    }

    /**
     * A handler has ended.
     *
     * @param now whether that was just now, and not some time ago
     */
    void addRun(String topic, JobRun run, boolean now) {
        List<JobRun> known = runs(topic);
        runs.put(topic, now ? RunHistory.with(known, run) : RunHistory.withOlder(known, run));
    }

    /** The state of a reminder; null if there is none. */
    public @Nullable JobState get(String topic, String name) {
        ScheduleEntry entry = topic(topic).get(name);
        return entry == null ? null : entry.state();
    }

    void put(String topic, Map<String, ScheduleEntry> entries, ReminderCounts ofTopic) {
        topics.put(topic, entries);
        counts.put(topic, ofTopic);
    }

    void remove(String topic) {
        topics.remove(topic);
        counts.remove(topic);
        runs.remove(topic);
    }
}
