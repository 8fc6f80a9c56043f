package io.barrel.p2p.internal.base.clock;

import io.barrel.p2p.internal.base.clock.ClockSkewReport.Subject;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Rate-limits the reports of clock skew: one shortly after the first differing reading, then with exponential backoff;
 * sooner if another node differs, or when it has become clear whose clock is wrong. Recovery is reported once.
 */
final class ClockSkewReporter {

    /** With one more reading it may be clear whose clock is wrong. */
    static final long SETTLE_MILLIS = 3_000;

    /** The min interval between two reports, even if something has changed. */
    static final long MIN_INTERVAL_MILLIS = 10_000;

    static final long INITIAL_INTERVAL_MILLIS = 60_000;
    static final long MAX_INTERVAL_MILLIS = 3_600_000;

    private final Set<NodeId> reportedNodes = new TreeSet<>();
    private Subject reportedSubject = Subject.NONE;
    private boolean decided;
    private long differsSince = -1;
    private long reportedAt = Long.MIN_VALUE / 2;
    private long interval = INITIAL_INTERVAL_MILLIS;

    /** Whether no difference has been reported and none is about to be. */
    boolean isSilent() {
        return reportedSubject == Subject.NONE && differsSince < 0;
    }

    ClockSkewReport next(ClockComparison comparison, long now) {
        if (comparison.isUnanimous()) {
            differsSince = -1;
            return isSilent() ? ClockSkewReport.NONE : end(comparison, now);
        }
        if (differsSince < 0) {
            differsSince = now;
        }
        Set<NodeId> differing = comparison.differing().keySet();
        boolean report = reportedSubject != Subject.NONE
                && ((comparison.decided() && !decided) || !reportedNodes.containsAll(differing));
        if (now < Math.max(differsSince + SETTLE_MILLIS, reportedAt + (report ? MIN_INTERVAL_MILLIS : interval))) {
            return ClockSkewReport.NONE;
        }
        interval =
                reportedSubject == Subject.NONE ? INITIAL_INTERVAL_MILLIS : Math.min(2 * interval, MAX_INTERVAL_MILLIS);
        reportedSubject = subject(comparison);
        reportedAt = now;
        decided |= comparison.decided();
        reportedNodes.addAll(differing);
        return new ClockSkewReport(reportedSubject, false, comparison, List.copyOf(differing));
    }

    private static Subject subject(ClockComparison comparison) {
        if (comparison.localAhead() != 0) {
            return Subject.SELF;
        }
        return comparison.decided() ? Subject.OTHERS : Subject.UNDECIDED;
    }

    /**
     * All clocks that were read recently agree. If none of them was reported as wrong, there is nothing to report, and
     * after a while nothing to wait for.
     */
    private ClockSkewReport end(ClockComparison comparison, long now) {
        List<NodeId> recovered = reportedSubject == Subject.SELF
                ? comparison.agreeing()
                : reportedNodes.stream().filter(comparison.agreeing()::contains).toList();
        if (recovered.isEmpty() && now - reportedAt < PeerClocks.READING_TTL_MILLIS) {
            return ClockSkewReport.NONE;
        }
        ClockSkewReport report = recovered.isEmpty()
                ? ClockSkewReport.NONE
                : new ClockSkewReport(reportedSubject, true, comparison, recovered);
        reportedSubject = Subject.NONE;
        decided = false;
        reportedNodes.clear();
        return report;
    }
}
