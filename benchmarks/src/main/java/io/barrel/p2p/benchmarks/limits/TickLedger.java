package io.barrel.p2p.benchmarks.limits;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Once all jobs are planned, each of their ticks must run. Times are milliseconds since the epoch. */
final class TickLedger extends Ledger {

    private static final long UNKNOWN = -1;

    /** How long before the common tick of all jobs a node leaves or is killed, so that they are due in the failover. */
    private static final long LEAD = 100;

    /** The same for a join, in which a JVM has to start first. */
    private static final long JOIN_LEAD = 3_000;

    private record Tick(int job, long time) {}

    private final Set<Tick> ran = ConcurrentHashMap.newKeySet();
    private final Timetable timetable;

    private long plannedAt = UNKNOWN;

    /** The ticks until this time are owed. */
    private long horizon;

    /** Whether the horizon includes the time that the nodes took to agree on the members. */
    private boolean extended;

    TickLedger(Timetable timetable) {
        this.timetable = timetable;
    }

    @Override
    void onRun(NodeProcess node, int item, long scheduledFor) {
        super.onRun(node, item, scheduledFor);
        ran.add(new Tick(item, scheduledFor));
    }

    @Override
    void begin(Event event) throws InterruptedException {
        long now = System.currentTimeMillis();
        if (event == Event.TICKS) {
            horizon = now + timetable.period();
        } else if (event != Event.START && timetable.spread() == 0) {
            long earliest = now + (event == Event.JOIN ? JOIN_LEAD : LEAD);
            horizon = horizonAt(earliest);
            Thread.sleep(horizon - earliest);
        } else {
            horizon = horizonAt(now);
        }
        extended = false;
        super.begin(event);
    }

    /** The next common tick; with ticks that are spread, a second later. */
    private long horizonAt(long time) {
        return timetable.spread() == 0 ? timetable.after(0, time) : time + 1_000;
    }

    @Override
    int missing(List<NodeProcess> nodes) throws Miss, InterruptedException {
        if (plannedAt == UNKNOWN) {
            int unplanned = timetable.jobs() - nodes.get(0).inventory().cardinality();
            if (unplanned > 0) {
                return unplanned;
            }
            plannedAt = System.currentTimeMillis();
            horizon = horizonAt(plannedAt);
        }
        if (!extended) {
            horizon = Math.max(horizon, System.currentTimeMillis());
            extended = true;
        }
        int missing = 0;
        for (int job = 0; job < timetable.jobs(); job++) {
            for (long tick = timetable.after(job, plannedAt); tick <= horizon; tick += timetable.period()) {
                missing += ran.contains(new Tick(job, tick)) ? 0 : 1;
            }
        }
        return missing;
    }
}
