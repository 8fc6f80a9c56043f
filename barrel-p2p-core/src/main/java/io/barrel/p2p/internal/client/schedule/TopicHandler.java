package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.state.task.TaskRunner;
import io.barrel.p2p.schedule.Job;

/** A topic that this node's application handles. Any thread. */
final class TopicHandler {

    final Job handler;

    /** For reminders without their own timeout; 0 for none. */
    final long timeoutMillis;

    private long reportedAt;

    TopicHandler(Job handler, long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        this.handler = handler;
    }

    /**
     * Whether to report a recurrence that failed: one a minute. Each of them fails again that often, and there may be
     * many.
     *
     * @param now the time of the wall clock
     */
    synchronized boolean shouldReport(long now) {
        boolean shouldReport = Math.abs(now - reportedAt) >= TaskRunner.MAX_REVIEW_MILLIS;
        if (shouldReport) {
            reportedAt = now;
        }
        return shouldReport;
    }
}
