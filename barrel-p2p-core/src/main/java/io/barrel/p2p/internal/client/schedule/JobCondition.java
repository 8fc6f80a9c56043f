package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;

/** The state of a job, as its meter counts it. */
enum JobCondition {
    OK,
    FAILING,
    UNATTENDED,
    OVERRUNNING,
    PAUSED,
    OFF;

    static JobCondition of(JobStatus job) {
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
