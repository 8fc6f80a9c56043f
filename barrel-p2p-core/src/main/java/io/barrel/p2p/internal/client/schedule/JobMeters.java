package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The meters of jobs, in any number of registries. Any thread. */
final class JobMeters {

    private static final String PREFIX = "barrel.p2p.schedule.";

    private final Supplier<List<JobStatus>> jobs;
    private final RunMeters runs;

    JobMeters(Supplier<List<JobStatus>> jobs, ActiveRuns active) {
        this.runs = new RunMeters(PREFIX, "Job runs on this node", active);
        this.jobs = jobs;
    }

    RunMeters runs() {
        return runs;
    }

    void bindTo(MeterRegistry registry) {
        runs.bindTo(registry);
        for (Condition condition : Condition.values()) {
            Gauge.builder(PREFIX + "jobs", jobs, all -> count(all.get(), condition))
                    .description("Jobs, by state")
                    .tag("state", condition.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    private static long count(List<JobStatus> jobs, Condition condition) {
        return jobs.stream().filter(job -> Condition.of(job) == condition).count();
    }

    /** The state of a job, as the meter counts it. */
    private enum Condition {
        OK,
        FAILING,
        UNATTENDED,
        OVERRUNNING,
        PAUSED,
        OFF;

        static Condition of(JobStatus job) {
            if (job.isOverrunning()) {
                return OVERRUNNING;
            }
            if (job.isOff()) {
                return OFF;
            }
            if (job.pausedSince().isPresent()) {
                return PAUSED;
            }
            if (job.nodes().isEmpty()) {
                return UNATTENDED;
            }
            return job.lastRun().flatMap(JobRun::error).isPresent() ? FAILING : OK;
        }
    }
}
