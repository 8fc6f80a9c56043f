package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.state.task.ScheduleEntry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The jobs as seen by other threads. The loop writes its concurrent maps. */
public final class ScheduleView {

    private final Map<String, ScheduleEntry> jobs = new ConcurrentHashMap<>();
    private final Map<String, JobConflict> conflicts = new ConcurrentHashMap<>();

    /** The entry of each job, ordered by name. */
    public Map<String, ScheduleEntry> jobs() {
        return new TreeMap<>(jobs);
    }

    /** The jobs of this node that other nodes go on defining differently. */
    public List<JobConflict> conflicts() {
        return List.copyOf(conflicts.values());
    }

    public void setConflict(String job, @Nullable JobConflict conflict) {
        conflicts.compute(job, (name, former) -> conflict);
    }

    public void put(ScheduleEntry entry) {
        jobs.put(entry.name(), entry);
    }

    public void remove(String job) {
        jobs.remove(job);
    }
}
