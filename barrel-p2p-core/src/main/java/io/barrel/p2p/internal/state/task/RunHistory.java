package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.schedule.JobRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The last runs of a job, or of all reminders of a topic, the latest first. Stateless; any thread. */
public final class RunHistory {

    /** How many are kept. */
    static final int MAX_RUNS = 20;

    private static final Comparator<JobRun> LATEST_FIRST =
            Comparator.comparingLong(JobRun::endedAt).reversed();

    private RunHistory() {}

    /** Adds a run that has just ended. Its clock does not matter. */
    public static List<JobRun> with(List<JobRun> runs, JobRun run) {
        List<JobRun> all = new ArrayList<>(runs);
        all.add(0, run);
        return newest(all);
    }

    /** Adds a run that ended some time ago. */
    public static List<JobRun> withOlder(List<JobRun> runs, JobRun run) {
        if (runs.size() == MAX_RUNS && LATEST_FIRST.compare(runs.get(MAX_RUNS - 1), run) <= 0) {
            return runs;
        }
        List<JobRun> all = new ArrayList<>(runs);
        all.add(run);
        all.sort(LATEST_FIRST);
        return newest(all);
    }

    private static List<JobRun> newest(List<JobRun> all) {
        return List.copyOf(all.subList(0, Math.min(MAX_RUNS, all.size())));
    }
}
