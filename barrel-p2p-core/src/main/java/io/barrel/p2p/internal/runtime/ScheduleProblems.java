package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.base.text.EditDistance;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.internal.client.schedule.SchedulesClient;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.runtime.engine.NodeEngine;
import io.barrel.p2p.internal.state.job.JobConflict;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.internal.state.task.RunLimit;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the problems of jobs and reminders. Besides a conflict, a job has one at most: the state in which its meter
 * counts it.
 */
final class ScheduleProblems {

    /** Lets the only node that has a job restart. */
    private static final Duration UNATTENDED_GRACE_PERIOD = Duration.ofSeconds(30);

    /** Lets the only node that handles a topic restart, or start after the one that schedules its reminders. */
    private static final Duration TOPIC_GRACE_PERIOD = Duration.ofMinutes(1);

    /** Lets an ordinary burst drain, and names the cause before reminders count as overdue. */
    private static final long DELAY_MILLIS = 30_000;

    private final Supplier<Optional<NodeEngine>> running;
    private final SchedulesClient schedules;
    private final RemindersClient reminders;

    /** For a node, which is empty while it does not run. */
    ScheduleProblems(Supplier<Optional<NodeEngine>> running, SchedulesClient schedules, RemindersClient reminders) {
        this.running = running;
        this.schedules = schedules;
        this.reminders = reminders;
    }

    void register(Problems problems) {
        problems.check(() -> schedules.replicatedJobs().flatMap(this::ofRuns));
        problems.check(() -> schedules.conflicts().map(ScheduleProblems::conflict));
        problems.check(UNATTENDED_GRACE_PERIOD, this::unattended);
        problems.check(this::delayed);
        problems.check(this::failed);
        problems.check(Problem.GRACE_PERIOD, this::overdue);
        problems.check(TOPIC_GRACE_PERIOD, this::unattendedTopics);
    }

    /** Whether the node is a synchronized member. If not, it knows neither who runs its jobs nor what has run. */
    private boolean isUpToDate() {
        return running.get()
                .filter(node -> !node.hasLeft() && DurableStates.of(node).phase() == SyncView.Phase.SYNCHRONIZED)
                .isPresent();
    }

    private static boolean shouldRun(JobStatus job) {
        return !job.isOff() && job.pausedSince().isEmpty();
    }

    private Stream<Problem> ofRuns(JobStatus job) {
        // A node that restarts has runs on its disk that ended long ago.
        if (job.isOverrunning() && isUpToDate()) {
            Problem problem = ProblemCode.JOB_OVERRUNNING.warning(
                    job.name(),
                    "The run on " + job.runningOn().map(NodeId::value).orElse("its node") + " takes too long.",
                    "The log of that node has the stack of its thread. Interrupt the run, and restart that node if the"
                            + " run ignores it. If runs need this long, give the job a timeout that allows for it.");
            return Stream.of(job.runningOn().map(this::isSelf).orElse(true) ? problem.alreadyLogged() : problem);
        }
        return job.lastRun().stream()
                .filter(run -> run.error().isPresent()
                        && shouldRun(job)
                        && !job.nodes().isEmpty())
                .map(run -> failing(job, run));
    }

    private Problem failing(JobStatus job, JobRun run) {
        Problem problem = ProblemCode.JOB_FAILING.error(
                job.name(),
                "The last run failed on " + run.node() + ": " + run.error().orElseThrow(),
                "Read the log of " + run.node() + ", fix the cause, then run the job now.");
        return isSelf(run.node()) ? problem.alreadyLogged() : problem;
    }

    private boolean isSelf(NodeId name) {
        return running.get().filter(node -> node.isSelf(name)).isPresent();
    }

    private Stream<Problem> unattended() {
        return schedules
                .replicatedJobs()
                .filter(job -> job.nodes().isEmpty() && shouldRun(job) && !job.isOverrunning() && isUpToDate())
                .map(job -> ProblemCode.JOB_UNATTENDED.warning(
                        job.name(),
                        "No node in the cluster has the code of this job, so none of them runs it.",
                        "Start a node that has it. If it was removed from the code of all instances, delete it in the"
                                + " console or with DELETE /actuator/p2p/schedules/{job}; otherwise it is forgotten"
                                + " after 7 days."));
    }

    private static Problem conflict(JobConflict conflict) {
        int more = conflict.nodes().size() - 1;
        return ProblemCode.JOB_CONFLICT.warning(
                conflict.job(),
                "This node does not run the job, because it defines it as " + describe(conflict.local()) + ", and "
                        + conflict.nodes().get(0) + (more == 0 ? "" : " with " + Problem.count(more, "other node"))
                        + " as " + describe(conflict.applied())
                        + ". The definition changes whenever a node with the other one starts.",
                "Give the job the same definition on all nodes, with a fixed time zone instead of the machine's, or"
                        + " finish the rollout. If these are different jobs, give them different names.");
    }

    private static String describe(TaskDefinition job) {
        return "'" + LogSafeText.of(job.recurrence()) + "' (missed " + job.missed() + ", attempts " + job.attempts()
                + (job.notLaterMillis() == 0 ? "" : ", notLaterThan " + Duration.ofMillis(job.notLaterMillis())) + ")";
    }

    private Stream<Problem> delayed() {
        return running.get().filter(ScheduleProblems::isHeldUp).stream()
                .map(node -> ProblemCode.RUNS_DELAYED.warning(
                        null,
                        "An exactlyOnce job or reminder has waited for over 30 s for other such runs to end.",
                        RunLimit.FIX));
    }

    private static boolean isHeldUp(NodeEngine node) {
        return node.state(ScheduleReplica.NAME, ScheduleReplica.class).heldUpSince() <= node.now() - DELAY_MILLIS;
    }

    private Stream<Problem> failed() {
        return reminders.topics().stream()
                .map(reminders::status)
                .filter(topic -> topic.failed() > 0)
                .map(topic -> ProblemCode.REMINDERS_FAILED.error(
                        topic.topic(),
                        Problem.count(topic.failed(), "reminder") + " failed in every attempt.",
                        "Read the error of each and fix its cause, then fire it again or cancel it."));
    }

    private Stream<Problem> unattendedTopics() {
        Set<String> topics = reminders.topics();
        Set<String> handled = topics.stream().filter(this::isHandled).collect(Collectors.toSet());
        return topics.stream()
                .filter(topic -> !handled.contains(topic)
                        && isUpToDate()
                        && reminders.status(topic).waiting() > 0)
                .map(topic -> ProblemCode.REMINDERS_UNATTENDED.advice(
                        topic,
                        "No member handles this topic, so its reminders will not fire"
                                + EditDistance.suggest(topic, handled.stream()) + ".",
                        "Start a node with a @ReminderListener for it. If the topic is misspelled, cancel its"
                                + " reminders and schedule them again."));
    }

    private boolean isHandled(String topic) {
        return !reminders.nodes(topic).isEmpty();
    }

    private Stream<Problem> overdue() {
        return reminders.topics().stream()
                .map(reminders::status)
                .filter(topic -> topic.overdue() > 0 && isUpToDate())
                .map(
                        topic -> ProblemCode.REMINDERS_OVERDUE.warning(
                                topic.topic(),
                                Problem.count(topic.overdue(), "reminder")
                                        + " should have fired more than a minute ago.",
                                topic.nodes().isEmpty()
                                        ? "Start a node that handles this topic, or cancel its reminders."
                                        : "Make the handlers faster, or raise their concurrency limit, if any, or barrel.p2p.schedule.threads. If none is running, look for hung runs in the logs, or fix the database or the lease that another problem names."));
    }
}
