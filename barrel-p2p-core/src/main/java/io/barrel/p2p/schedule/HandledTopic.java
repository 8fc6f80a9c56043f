package io.barrel.p2p.schedule;

/** A topic that this node's application handles. Any thread. */
final class HandledTopic {

    final Job handler;

    /** For reminders without their own timeout; 0 for none. */
    final long timeoutMillis;

    private long reportedAt;

    HandledTopic(Job handler, long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        this.handler = handler;
    }

    /**
     * Whether to report a recurrence that failed: one a minute. Each of them fails again that often, and there may be
     * many.
     *
     * @param now the time of the wall clock
     */
    synchronized boolean isToReport(long now) {
        boolean isToReport = Math.abs(now - reportedAt) >= Progress.LOOK_MILLIS;
        if (isToReport) {
            reportedAt = now;
        }
        return isToReport;
    }
}
