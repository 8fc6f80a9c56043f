package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.state.task.ScheduleEntry;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The jobs as seen by other threads. The loop writes its concurrent map. */
public final class ScheduleView {

    private final Map<String, ScheduleEntry> jobs = new ConcurrentHashMap<>();

    /** The entry of each job, ordered by name. */
    public Map<String, ScheduleEntry> jobs() {
        return new TreeMap<>(jobs);
    }

    public void put(ScheduleEntry entry) {
        jobs.put(entry.name(), entry);
    }

    public void remove(String job) {
        jobs.remove(job);
    }
}
