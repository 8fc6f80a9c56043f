package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.internal.state.task.FixedDelay;
import io.barrel.p2p.internal.state.task.FixedRate;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.scheduling.config.TaskExecutionOutcome.Status;
import org.springframework.scheduling.config.TriggerTask;
import org.springframework.scheduling.support.NoOpTaskScheduler;
import org.springframework.scheduling.support.PeriodicTrigger;

/**
 * A snapshot of a job in the form of Spring's tasks, with its next and last run on any node. No scheduler knows it: it
 * cannot be run, and cancelling it leaves the job alone.
 */
final class JobTask extends TriggerTask {

    private final Optional<JobStatus> status;

    private JobTask(ScheduledMethod job, @Nullable JobStatus status) {
        super(new Target(job), trigger(job));
        this.status = Optional.ofNullable(status);
    }

    /** The tasks of these methods, given the jobs that the cluster knows. */
    static Set<ScheduledTask> describe(Collection<ScheduledMethod> jobs, List<JobStatus> known) {
        Map<String, JobStatus> statuses = known.stream().collect(Collectors.toMap(JobStatus::name, job -> job));
        return jobs.stream()
                .map(job -> new JobTask(job, statuses.get(job.name())).toScheduledTask())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Trigger trigger(ScheduledMethod job) {
        if (job.recurrence() instanceof CronRecurrence cron) {
            return cron.toTrigger();
        }
        PeriodicTrigger trigger = new PeriodicTrigger(
                job.recurrence() instanceof FixedRate rate ? rate.interval() : ((FixedDelay) job.recurrence()).delay());
        trigger.setFixedRate(job.recurrence() instanceof FixedRate);
        trigger.setInitialDelay(job.options().initialDelay());
        return trigger;
    }

    /** Only a registrar can create one, which takes the next time from the future that its scheduler returns. */
    private ScheduledTask toScheduledTask() {
        ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
        registrar.setTaskScheduler(new NoOpTaskScheduler() {
            @Override
            public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
                return status.flatMap(JobStatus::next).map(NextRun::new).orElse(null);
            }
        });
        return Objects.requireNonNull(registrar.scheduleTriggerTask(this));
    }

    @Override
    public TaskExecutionOutcome getLastExecutionOutcome() {
        return status.flatMap(JobStatus::lastRun).map(JobTask::outcome).orElseGet(super::getLastExecutionOutcome);
    }

    private static TaskExecutionOutcome outcome(JobRun run) {
        return new TaskExecutionOutcome(run.startedAt(), run.error().isEmpty() ? Status.SUCCESS : Status.ERROR, null);
    }

    /** Spring hides the class of a task's runnable, so its text tells a job from a {@code @Scheduled} method. */
    private record Target(ScheduledMethod job) implements Runnable {

        @Override
        public void run() {
            throw new UnsupportedOperationException("The cluster runs " + this + ". Start it with Schedules.runNow");
        }

        @Override
        public String toString() {
            return job.target() + " (@P2pScheduled " + job.name() + ")";
        }
    }

    private static final class NextRun extends CompletableFuture<Void> implements ScheduledFuture<Void> {

        private final Instant time;

        NextRun(Instant time) {
            this.time = time;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(Duration.between(Instant.now(), time));
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
        }
    }
}
