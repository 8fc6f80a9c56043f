package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.p2p.spring.boot.actuate.NodeCalls.absent;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.actuate.EndpointContributor;
import io.barrel.p2p.spring.boot.actuate.EndpointOperations;
import io.barrel.p2p.spring.boot.actuate.P2pOperationException;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Shows when jobs run, and how their last runs ended. */
@RegisterReflectionForBinding(SchedulesDescriptor.class)
final class ScheduleContributor implements EndpointContributor {

    private final BarrelP2p node;
    private final Schedules schedules;

    ScheduleContributor(BarrelP2p node, Schedules schedules) {
        this.node = node;
        this.schedules = schedules;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.line("schedules", () -> schedules.jobs().size());
        endpoint.section("schedules", () -> SchedulesDescriptor.of(schedules.jobs()));
        endpoint.entries("schedules/{job}", "schedule", this::job);
    }

    private SchedulesDescriptor.Scheduled job(String name) {
        for (JobStatus job : schedules.jobs()) {
            if (job.name().equals(name)) {
                return SchedulesDescriptor.Scheduled.withRuns(job);
            }
        }
        throw absent(node, "unknown_job", "The cluster has no job '" + P2pOperationException.shown(name) + "'.");
    }
}
