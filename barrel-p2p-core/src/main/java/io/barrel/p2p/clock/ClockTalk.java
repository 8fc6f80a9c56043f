package io.barrel.p2p.clock;

import io.barrel.p2p.clock.ClockNews.Subject;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Rate-limits the reports of clock skew: one shortly after the first differing reading, then with exponential backoff;
 * sooner if another node differs, or when it has become clear whose clock is wrong. Recovery is reported once.
 */
final class ClockTalk {

    /** With one more reading it may be clear whose clock is wrong. */
    static final long SETTLE_MILLIS = 3_000;

    /** The min interval between two reports, even if something has changed. */
    static final long SHORTEST_PAUSE_MILLIS = 10_000;

    static final long FIRST_PAUSE_MILLIS = 60_000;
    static final long LONGEST_PAUSE_MILLIS = 3_600_000;

    private final Set<NodeId> told = new TreeSet<>();
    private Subject said = Subject.NONE;
    private boolean decided;
    private long differsSince = -1;
    private long saidAt = Long.MIN_VALUE / 2;
    private long pause = FIRST_PAUSE_MILLIS;

    /** Whether no difference has been reported and none is about to be. */
    boolean isSilent() {
        return said == Subject.NONE && differsSince < 0;
    }

    ClockNews next(ClockVerdict verdict, long now) {
        if (verdict.isUnanimous()) {
            differsSince = -1;
            return isSilent() ? ClockNews.NONE : end(verdict, now);
        }
        if (differsSince < 0) {
            differsSince = now;
        }
        Set<NodeId> differing = verdict.differing().keySet();
        boolean news = said != Subject.NONE && ((verdict.decided() && !decided) || !told.containsAll(differing));
        if (now < Math.max(differsSince + SETTLE_MILLIS, saidAt + (news ? SHORTEST_PAUSE_MILLIS : pause))) {
            return ClockNews.NONE;
        }
        pause = said == Subject.NONE ? FIRST_PAUSE_MILLIS : Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
        said = subject(verdict);
        saidAt = now;
        decided |= verdict.decided();
        told.addAll(differing);
        return new ClockNews(said, false, verdict, List.copyOf(differing));
    }

    private static Subject subject(ClockVerdict verdict) {
        if (verdict.ownAhead() != 0) {
            return Subject.SELF;
        }
        return verdict.decided() ? Subject.OTHERS : Subject.UNDECIDED;
    }

    /**
     * All clocks that were read lately agree. If none of them was reported as wrong, there is nothing to report, and
     * after a while nothing to wait for.
     */
    private ClockNews end(ClockVerdict verdict, long now) {
        List<NodeId> right = said == Subject.SELF
                ? verdict.agreeing()
                : told.stream().filter(verdict.agreeing()::contains).toList();
        if (right.isEmpty() && now - saidAt < PeerClocks.KEPT_MILLIS) {
            return ClockNews.NONE;
        }
        ClockNews news = right.isEmpty() ? ClockNews.NONE : new ClockNews(said, true, verdict, right);
        said = Subject.NONE;
        decided = false;
        told.clear();
        return news;
    }
}
