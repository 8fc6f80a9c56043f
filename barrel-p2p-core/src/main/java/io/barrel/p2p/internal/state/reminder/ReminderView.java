package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.RunHistory;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.schedule.JobRun;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reminders as seen by other threads. The loop writes its concurrent maps and its volatile flag. */
public final class ReminderView {

    private final Map<String, Map<String, ScheduleEntry>> topics = new ConcurrentHashMap<>();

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

    /** How many entries all topics have. */
    public long size() {
        return topics.values().stream().mapToLong(Map::size).sum();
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

    /** The states of all reminders. */
    public Stream<JobState> states() {
        return topics.values().stream()
                .flatMap(entries -> entries.values().stream())
                .map(ScheduleEntry::state)
                .filter(Objects::nonNull);
    }

    void put(String topic, Map<String, ScheduleEntry> entries) {
        topics.put(topic, entries);
    }

    void remove(String topic) {
        topics.remove(topic);
        runs.remove(topic);
    }
}
