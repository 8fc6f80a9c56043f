package io.barrel.p2p.schedule;

import io.barrel.p2p.replica.Agenda;
import io.barrel.p2p.schedule.Intervention.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the runs of this node that take too long. Times are those of the monotonic clock. On the loop. */
final class Watchdog {

    /** How long a run may take to end after it was interrupted for its timeout or by an operator. */
    static final long GRACE_MILLIS = 10_000;

    private final Agenda<String> agenda;
    private final Map<String, Watch> watches = new HashMap<>();

    private static final class Watch {
        final long since;
        final boolean hasTimeout;
        long checkAt;

        /** Why it was interrupted; null if it was not. */
        @Nullable
        String reason;

        Watch(long since, long limitMillis, boolean hasTimeout) {
            this.since = since;
            this.checkAt = since + limitMillis;
            this.hasTimeout = hasTimeout;
        }
    }

    Watchdog(Agenda<String> agenda) {
        this.agenda = agenda;
    }

    /** The run of that state begins. */
    void begin(String name, JobState state, long now) {
        Watch watch = new Watch(now, state.limitMillis(), state.attempt().timeoutMillis() != 0);
        watches.put(name, watch);
        agenda.add(name, watch.checkAt);
    }

    void end(String name) {
        watches.remove(name);
    }

    /**
     * What is to be done about a run now; null if nothing.
     *
     * @param requested whether an operator wants it interrupted
     */
    @Nullable
    Intervention check(String name, boolean requested, long now) {
        Watch watch = watches.get(name);
        if (watch == null) {
            return null;
        }
        Intervention next = null;
        long ran = now - watch.since;
        if (requested && watch.reason == null) {
            next = interrupt(watch, "it was interrupted by an operator", now);
        } else if (now >= watch.checkAt && watch.reason != null) {
            watch.checkAt = Long.MAX_VALUE;
            next = new Intervention(Kind.ABANDON, Result.failed(watch.reason + ", and ignores its interrupt"), ran);
        } else if (now >= watch.checkAt && watch.hasTimeout) {
            Duration timeout = Duration.ofMillis(watch.checkAt - watch.since);
            next = interrupt(watch, "it exceeded its timeout of " + timeout, now);
        } else if (now >= watch.checkAt) {
            watch.checkAt = Long.MAX_VALUE;
            next = new Intervention(Kind.WARN, Result.DONE, ran);
        }
        if (watch.checkAt != Long.MAX_VALUE) {
            agenda.add(name, watch.checkAt);
        }
        return next;
    }

    private static Intervention interrupt(Watch watch, String reason, long now) {
        watch.reason = reason;
        watch.checkAt = now + GRACE_MILLIS;
        return new Intervention(Kind.INTERRUPT, Result.failed(reason), now - watch.since);
    }
}
