package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.state.reminder.ReminderView;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Job;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A topic that this node's application handles.
 *
 * <p>The {@code -planning} threads write its volatile failure, and any thread reads it.
 */
final class TopicHandler {

    final Job handler;
    final HandlerOptions options;

    /** The latest reminder whose recurrence has failed here, until it succeeds. */
    volatile @Nullable FailedPlan failedPlan;

    record FailedPlan(String reminder, String recurrence, Throwable failure) {}

    TopicHandler(Job handler, HandlerOptions options) {
        this.options = Objects.requireNonNull(options, "options");
        this.handler = handler;
    }

    void onPlanned(String reminder) {
        FailedPlan failed = failedPlan;
        if (failed != null && failed.reminder().equals(reminder)) {
            failedPlan = null;
        }
    }

    /** The failed recurrence, while its reminder still has it. */
    Stream<Problem> problems(String topic, ReminderView view) {
        FailedPlan failed = failedPlan;
        JobState state = failed == null ? null : view.get(topic, failed.reminder());
        if (failed == null
                || state == null
                || state.isFinished()
                || !state.definition().recurrence().equals(failed.recurrence())) {
            return Stream.empty();
        }
        Problem problem = ProblemCode.DATA_UNREADABLE.warning(
                "topic:" + topic,
                "The recurrence " + failed.recurrence() + " fails, so a reminder does not fire on this node: "
                        + failed.failure(),
                "Deploy code that reads this recurrence, or cancel the reminder. Other nodes take over if they can.");
        return Stream.of(problem.causedBy(failed.failure()));
    }
}
